package network.mandala.source.detect.build;

import network.mandala.plan.BuildPlan;
import network.mandala.plan.Process;
import network.mandala.plan.Site;
import network.mandala.plan.Step;
import network.mandala.text.ShellWords;

/** The plan of a program in a folder, as it reads from the top of the source. */
final class FromAbove {
  private FromAbove() {}

  static BuildPlan plan(String folder, BuildPlan plan) {
    String change = "cd " + ShellWords.quote(folder) + " && ";
    return new BuildPlan(
        plan.language(),
        plan.version(),
        plan.packageManager(),
        plan.steps().stream()
            .map(step -> new Step(step.kind(), change + step.command(), folder + "/" + step.from()))
            .toList(),
        plan.processes().stream()
            .map(
                process ->
                    new Process(
                        process.name(),
                        change + "exec " + process.command().replaceFirst("^exec +", ""),
                        process.listens(),
                        process.from()))
            .toList(),
        plan.site()
            .map(
                site ->
                    new Site(
                        site.directory().isEmpty() ? folder : folder + "/" + site.directory(),
                        site.singlePage(),
                        site.from())),
        plan.environment(),
        plan.port(),
        plan.healthCheck(),
        plan.notes());
  }
}
