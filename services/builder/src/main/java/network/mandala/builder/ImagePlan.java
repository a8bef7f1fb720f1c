package network.mandala.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Site;
import network.mandala.source.detect.host.CommandLine;

/**
 * What the last step has to know of the plan of the source.
 *
 * @param whole whether all of the source goes into the image, as the program needs what lies beside
 *     its folder
 * @param command the entrypoint; empty: there is none, and the tenant names a command
 * @param environment of the program
 * @param site the folder that is served in place of a program, relative to what goes into the
 *     image; null: there is a program
 * @param digest of the whole plan
 */
record ImagePlan(
    boolean whole,
    List<String> command,
    Map<String, String> environment,
    String site,
    String digest) {
  /** Words that a shell would give to the program as they are. */
  private static final Pattern PLAIN = Pattern.compile("[\\w./:@%+,=-]+( [\\w./:@%+,=-]+)*");

  /** It would not be a program, but a variable for one. */
  private static final Pattern ASSIGNMENT = Pattern.compile("^\\w+=.*");

  private static final Pattern SEVERAL = Pattern.compile("[;&|\\n()]");

  static ImagePlan of(boolean whole, BuildPlan plan, String beforeStart) {
    return new ImagePlan(
        whole,
        plan.processes().stream()
            .findFirst()
            .map(
                process ->
                    entrypoint(
                        beforeStart.isEmpty()
                            ? process.command().strip()
                            : CommandLine.before(beforeStart, process.command())))
            .orElse(List.of()),
        plan.environment(),
        plan.site().map(Site::directory).orElse(null),
        plan.digest());
  }

  /** The program takes the place of the shell, so that signals reach it. */
  static List<String> entrypoint(String command) {
    if (PLAIN.matcher(command).matches() && !ASSIGNMENT.matcher(command).matches()) {
      var words = new ArrayList<>(List.of(command.split(" ")));
      if (words.getFirst().equals("python")) {
        words.set(0, "python3"); // Debian has no other name for it
      }
      return List.copyOf(words);
    }
    boolean one =
        !SEVERAL.matcher(command).find()
            && !ASSIGNMENT.matcher(command).find()
            && !command.startsWith("exec ");
    return List.of("/bin/sh", "-c", one ? "exec " + command : command);
  }
}
