package network.mandala.source.testing;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.source.SourceFiles;

/** A folder that a test writes down: names of files, and their text. */
public final class FilesOf implements SourceFiles {
  private final TreeMap<String, String> texts;

  private FilesOf(Map<String, String> texts) {
    this.texts = new TreeMap<>(texts);
  }

  public static SourceFiles map(Map<String, String> texts) {
    return new FilesOf(texts);
  }

  /**
   * @param namesAndTexts in turn
   */
  public static SourceFiles of(String... namesAndTexts) {
    var texts = new TreeMap<String, String>();
    for (int i = 0; i < namesAndTexts.length; i += 2) {
      texts.put(namesAndTexts[i], namesAndTexts[i + 1]);
    }
    return new FilesOf(texts);
  }

  @Override
  public NavigableSet<String> paths() {
    return Collections.unmodifiableNavigableSet(texts.navigableKeySet());
  }

  @Override
  public Optional<String> text(String path) {
    return Optional.ofNullable(texts.get(path));
  }
}
