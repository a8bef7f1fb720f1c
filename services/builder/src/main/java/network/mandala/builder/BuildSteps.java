package network.mandala.builder;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import network.mandala.plan.Step;

/**
 * The steps of a plan as calls of the function {@code step}, which the script that runs them
 * defines.
 */
final class BuildSteps {
  private BuildSteps() {}

  static String script(List<Step> steps) {
    return steps.stream().map(BuildSteps::call).collect(Collectors.joining());
  }

  private static String call(Step step) {
    return "step %s %s %s%n"
        .formatted(
            step.kind().name().toLowerCase(Locale.ROOT), quote(step.from()), quote(step.command()));
  }

  /** One word for a POSIX shell, whatever is in it. */
  private static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
