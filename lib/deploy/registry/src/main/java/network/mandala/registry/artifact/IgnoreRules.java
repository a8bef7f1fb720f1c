package network.mandala.registry.artifact;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.mandala.text.Glob;
import network.mandala.text.StepBudget;

/**
 * What of a folder is not packed: the rules below, then those of the file {@code .mandalaignore} at
 * its top, which win.
 *
 * <p>A line of that file is a pattern as in a {@code .gitignore}: {@code #} starts a comment;
 * {@code !} takes back; a slash at the end means folders only; a slash elsewhere ties the pattern
 * to the top of the folder; {@code *} and {@code ?} stay within a name, {@code **} does not; {@code
 * [abc]} is one of these letters. The last pattern that matches decides. What lies in a folder that
 * is left out cannot be taken back. Other ignore files are not read.
 */
final class IgnoreRules {
  static final String FILE = ".mandalaignore";

  private static final int MOST_KIBIBYTES = 128;

  /** Every rule is tried on every path, and the bridge does so for any tenant. */
  private static final long MOST_STEPS = 3_000_000_000L;

  private static final List<String> BUILT_IN =
      List.of(
          "node_modules/",
          ".git/",
          ".hg/",
          ".svn/",
          "__pycache__/",
          "*.pyc",
          ".venv/",
          ".DS_Store",
          ".env",
          ".env.*",
          "!.env.example",
          "!.env.sample",
          ".secrets",
          "id_rsa",
          "id_ecdsa",
          "id_ed25519",
          "*.p12",
          "*.pfx",
          "*.jks",
          // Its variables are secrets, and a change of it is no change of the program.
          "/agent-manifest.json",
          "/mandala_artifact_*",
          "/cars_artifact_*",
          "/mandala_agent_*.tgz");

  private record Rule(Glob pattern, boolean foldersOnly, boolean leaveOut) {}

  private final List<Rule> rules = new ArrayList<>();
  private final StepBudget budget = new StepBudget(MOST_STEPS, IgnoreRules::tooMuchWork);

  private IgnoreRules() {}

  /** The rules for {@code folder}. */
  static IgnoreRules of(Path folder) throws IOException {
    var rules = new IgnoreRules();
    BUILT_IN.forEach(rules::add);
    Path own = folder.resolve(FILE);
    if (Files.isRegularFile(own)) {
      var bytes = read(own);
      boolean isUtf16 = bytes.length > 0 && (bytes[0] & 0xfe) == 0xfe;
      new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
          .replace("\ufeff", "")
          .lines()
          .forEach(rules::add);
    }
    return rules;
  }

  static IgnoreRules of(List<String> lines) {
    var rules = new IgnoreRules();
    lines.forEach(rules::add);
    return rules;
  }

  private static byte[] read(Path file) throws IOException {
    if (Files.size(file) > MOST_KIBIBYTES * 1024L) {
      throw new SourceInvalid(
          "%s is larger than %d KiB, which is the limit: name folders or patterns in place of single files."
              .formatted(FILE, MOST_KIBIBYTES));
    }
    return Files.readAllBytes(file);
  }

  private static SourceInvalid tooMuchWork() {
    return new SourceInvalid(
        FILE + " has too many patterns for so many files: remove lines, or name whole folders.");
  }

  /**
   * What the last rule that matches says of {@code path}, which is relative and has slashes; true
   * means: leave it out.
   */
  boolean leavesOut(String path, boolean folder) {
    for (var rule : rules.reversed()) {
      if ((folder || !rule.foldersOnly()) && rule.pattern().matches(path, budget)) {
        return rule.leaveOut();
      }
    }
    return false;
  }

  /** Whether a rule takes {@code path} back by name, so that nothing else may leave it out. */
  boolean takesBack(String path) {
    for (var rule : rules.reversed()) {
      if (rule.pattern().matches(path, budget)) {
        return !rule.leaveOut();
      }
    }
    return false;
  }

  boolean leavesOutWithParents(String file) {
    return leavesOut(file, false)
        || IntStream.range(0, file.length())
            .anyMatch(end -> file.charAt(end) == '/' && leavesOut(file.substring(0, end), true));
  }

  private void add(String line) {
    String text = line.strip();
    if (text.isEmpty() || text.startsWith("#")) {
      return;
    }
    boolean leaveOut = !text.startsWith("!");
    String glob = leaveOut ? text : text.substring(1);
    boolean foldersOnly = glob.endsWith("/");
    glob = foldersOnly ? glob.substring(0, glob.length() - 1) : glob;
    boolean anchored = glob.contains("/");
    glob = glob.startsWith("/") ? glob.substring(1) : glob;
    var pattern = Glob.of(anchored ? glob : "**/" + glob);
    if (pattern.hasReversedRange()) {
      throw new SourceInvalid(
          "The line %s of %s is not a valid pattern: write a range in ascending order, as in [a-z]."
              .formatted(EntryPath.quote(line), FILE));
    }
    rules.add(new Rule(pattern, foldersOnly, leaveOut));
  }
}
