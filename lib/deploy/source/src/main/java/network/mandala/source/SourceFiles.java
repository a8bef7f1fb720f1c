package network.mandala.source;

import java.util.NavigableSet;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;

/** What can be known of a folder without running anything of it. */
public interface SourceFiles {

  /**
   * The paths of all files that are pushed, relative to the folder, with "/" between names. What
   * package managers install (node_modules, .venv) is not among them.
   */
  NavigableSet<String> paths();

  /**
   * The text of a file, without a byte order mark and with "\n" as the end of lines, in whatever
   * encoding an editor saved it. Empty: it is not there, is no text, or is larger than 1 MiB (a
   * lock file of Node.js: 16 MiB).
   */
  Optional<String> text(String path);

  /** Tells whether the file is there and the pattern is found in it. */
  default boolean contains(String path, Pattern pattern) {
    return text(path).filter(pattern.asPredicate()).isPresent();
  }

  /** Returns the first group of the pattern's first match in the file. */
  default Optional<Found<String>> find(String path, Pattern pattern) {
    return text(path)
        .map(pattern::matcher)
        .filter(Matcher::find)
        .map(found -> new Found<>(found.group(1), path));
  }

  default boolean has(String path) {
    return paths().contains(path);
  }

  /** Whether a push keeps this file on the person's machine, so that no plan may have its text. */
  default boolean isLeftOut(String path) {
    return false;
  }

  default boolean hasFolder(String folder) {
    var next = paths().ceiling(folder + "/");
    return next != null && next.startsWith(folder + "/");
  }

  /** Whether a file at the top has a name like this. */
  default boolean hasAtTop(Pattern name) {
    return atTop().anyMatch(path -> name.matcher(path).matches());
  }

  /** The files that lie in no folder. */
  default Stream<String> atTop() {
    return paths().stream().filter(path -> path.indexOf('/') < 0);
  }

  /** The first of these that is there. */
  default Optional<String> first(String... candidates) {
    return Stream.of(candidates).filter(this::has).findFirst();
  }

  /** A folder of it, as if it were all. */
  default SourceFiles in(String folder) {
    return folder.isEmpty() ? this : new Subfolder(this, folder + "/");
  }
}
