package network.mandala.source.detect.build;

import java.util.List;
import java.util.regex.Pattern;

/**
 * What Docker builds, and the buildah of the chart's images.buildah does not. A provider may have a
 * newer one, so these are notes and no refusals.
 */
final class BuildahGaps {
  private static final Pattern OPTIONS = Pattern.compile("(?:--\\S++\\s++){0,50}+");

  /**
   * @param option is found among the options that the instruction begins with
   */
  private record Gap(String instruction, Pattern option, String note) {
    Gap(String instruction, String option, String note) {
      this(instruction, Pattern.compile(option), note);
    }

    boolean isIn(Dockerfile.Instruction found) {
      var options = OPTIONS.matcher(found.text());
      return found.word().equals(instruction)
          && options.lookingAt()
          && option.matcher(options.group()).find();
    }
  }

  private static final List<Gap> GAPS =
      List.of(
          new Gap(
              "RUN",
              "--mount=(?=\\S*type=secret)(?:\\S*,)?env=",
              "mounts a secret with env=, which buildah refuses before 1.44. Read the file /run/secrets/ID instead."),
          new Gap(
              "RUN",
              "--(?:security|device)=",
              "has RUN --security or --device, which buildah refuses. Do without that option."),
          new Gap(
              "ADD",
              "--(?:keep-git-dir(?!=false)|unpack)",
              "has ADD --keep-git-dir or --unpack, which buildah refuses. Use git or tar in a RUN instead."),
          new Gap(
              "SHELL",
              "",
              "has SHELL, which buildah ignores before 1.44, so each RUN uses /bin/sh. Name the shell where it matters, as in RUN [\"bash\", \"-c\", \"...\"]."));

  private BuildahGaps() {}

  /**
   * @param target the stage that is built; empty: the last
   */
  static List<String> notes(String file, String text, String target) {
    var instructions = ContextUse.needed(text, target);
    return GAPS.stream()
        .filter(gap -> instructions.stream().anyMatch(gap::isIn))
        .map(gap -> file + " " + gap.note())
        .toList();
  }
}
