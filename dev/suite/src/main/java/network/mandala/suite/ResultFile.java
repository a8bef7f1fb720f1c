package network.mandala.suite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import network.mandala.suite.GroupResult.Verdict;
import network.mandala.terminal.Failure;

/**
 * The results of all checkouts that share a cache. Each line is {@code TREE GROUP SECONDS VERDICT},
 * with "-" for the tree of uncommitted files. Lines are only appended, and a damaged one is
 * ignored.
 */
record ResultFile(Path file) {
  private static final Pattern LINE =
      Pattern.compile("(?m)^(\\S+) (\\S+) (\\d{1,9}) (PASSED|FAILED|INCOMPLETE)$");

  static ResultFile in(Path cache) {
    return new ResultFile(cache.resolve("tests/results.txt"));
  }

  /** The result counts for a tree only if the checkout had that tree before and after the run. */
  void append(Revision before, Revision after, GroupResult result) {
    var tree = before.isClean() && before.tree().equals(after.tree()) ? before.tree() : "-";
    // The line break comes first, so that a line that was cut off does not damage this one.
    var line = "\n%s %s %s %s".formatted(tree, result.group(), result.seconds(), result.verdict());
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, line, CREATE, APPEND);
    } catch (IOException e) {
      throw new Failure("the test results cannot be written to %s: %s".formatted(file, e), e);
    }
  }

  /** Returns each group's last result with these very files. */
  Map<String, GroupResult> loadAt(Revision revision) {
    return load(revision.tree()::equals);
  }

  /** Returns each group's last result with any files. */
  Map<String, GroupResult> loadLatest() {
    return load(_ -> true);
  }

  private Map<String, GroupResult> load(Predicate<String> tree) {
    var results = new HashMap<String, GroupResult>();
    try {
      LINE.matcher(Files.exists(file) ? Files.readString(file, ISO_8859_1) : "")
          .results()
          .filter(line -> tree.test(line.group(1)))
          .map(
              line ->
                  new GroupResult(
                      line.group(2), Verdict.valueOf(line.group(4)), Long.parseLong(line.group(3))))
          .forEach(result -> results.put(result.group(), result));
    } catch (IOException e) {
      throw new Failure("the test results in %s cannot be read: %s".formatted(file, e), e);
    }
    return results;
  }
}
