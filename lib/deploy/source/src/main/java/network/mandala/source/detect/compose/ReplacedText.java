package network.mandala.source.detect.compose;

import java.util.NavigableSet;
import java.util.Optional;
import network.mandala.source.SourceFiles;

/** A source in which one path has another text. */
record ReplacedText(SourceFiles all, String path, String replacement) implements SourceFiles {
  @Override
  public NavigableSet<String> paths() {
    return all.paths();
  }

  @Override
  public Optional<String> text(String wanted) {
    return wanted.equals(path) ? Optional.of(replacement) : all.text(wanted);
  }
}
