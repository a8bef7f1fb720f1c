package network.mandala.suite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import network.mandala.suite.GroupResult.Verdict;
import network.mandala.terminal.Failure;

/**
 * The results of all checkouts that share a cache. Each line is {@code KEY GROUP SECONDS VERDICT}.
 * Lines are only appended, and a damaged one is ignored.
 */
record ResultFile(Path file) {
  /** For a run during which the group's files changed. */
  static final String NO_KEY = "-";

  private static final Pattern LINE =
      Pattern.compile("(?m)^(\\S+) (\\S+) (\\d{1,9}) (PASSED|FAILED|INCOMPLETE)$");

  static ResultFile in(Path cache) {
    return new ResultFile(cache.resolve("tests/results.txt"));
  }

  void append(String key, GroupResult result) {
    // The line break comes first, so that a line that was cut off does not damage this one.
    var line = "\n%s %s %s %s".formatted(key, result.group(), result.seconds(), result.verdict());
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, line, CREATE, APPEND);
    } catch (IOException e) {
      throw new Failure("the test results cannot be written to %s: %s".formatted(file, e), e);
    }
  }

  /** Returns each group's last result under its key. */
  Map<String, GroupResult> loadAt(Map<String, String> keys) {
    return load((key, group) -> key.equals(keys.get(group)));
  }

  /** Returns each group's last result with any files. */
  Map<String, GroupResult> loadLatest() {
    return load((_, _) -> true);
  }

  private Map<String, GroupResult> load(BiPredicate<String, String> isWanted) {
    var results = new HashMap<String, GroupResult>();
    try {
      LINE.matcher(Files.exists(file) ? Files.readString(file, ISO_8859_1) : "")
          .results()
          .filter(line -> isWanted.test(line.group(1), line.group(2)))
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
