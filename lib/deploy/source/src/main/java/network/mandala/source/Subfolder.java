package network.mandala.source;

import java.util.Collections;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** A folder inside of another one. */
final class Subfolder implements SourceFiles {
  private final SourceFiles all;
  private final String prefix;
  private final NavigableSet<String> paths = new TreeSet<>();

  Subfolder(SourceFiles all, String prefix) {
    this.all = all;
    this.prefix = prefix;
    for (String path : all.paths().tailSet(prefix, true)) {
      if (!path.startsWith(prefix)) {
        break;
      }
      paths.add(path.substring(prefix.length()));
    }
  }

  @Override
  public NavigableSet<String> paths() {
    return Collections.unmodifiableNavigableSet(paths);
  }

  @Override
  public Optional<String> text(String path) {
    return all.text(prefix + path);
  }
}
