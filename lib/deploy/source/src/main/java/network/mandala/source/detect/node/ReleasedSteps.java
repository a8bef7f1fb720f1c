package network.mandala.source.detect.node;

import static network.mandala.source.detect.host.CommandLine.migrates;

import java.util.ArrayList;
import java.util.List;
import network.mandala.plan.Step;
import network.mandala.text.ShellWords;

/** A migration that the release command runs need not run in the build, which has no database. */
final class ReleasedSteps {
  private ReleasedSteps() {}

  /** The steps that take such migrations out of the build's copy of package.json. */
  static List<Step> removal(Project project, String script, String release) {
    var steps = new ArrayList<Step>();
    for (var name : List.of("pre" + script, script, "post" + script)) {
      var parts = CommandLine.parts(project.json().script(name).orElse(""));
      var kept =
          parts.stream()
              .map(CommandLine::text)
              .filter(part -> !migrates(part) || !release.contains(part))
              .toList();
      if (kept.size() < parts.size()) {
        var text = kept.isEmpty() ? "true" : String.join(" && ", kept);
        steps.add(
            Step.build(
                "npm pkg set scripts.%s=%s".formatted(name, ShellWords.quote(text)),
                PackageJson.NAME));
      }
    }
    return steps;
  }
}
