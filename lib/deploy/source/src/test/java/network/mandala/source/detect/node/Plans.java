package network.mandala.source.detect.node;

import java.util.List;
import java.util.TreeMap;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.source.testing.FilesOf;

/** Writes folders and plans in a short form. */
final class Plans {
  private Plans() {}

  /**
   * A folder with a package.json in single quotes.
   *
   * @param files names and texts in turn; a name without text is an empty file
   */
  static SourceFiles folder(String packageJson, String... files) {
    var texts = new TreeMap<String, String>();
    if (!packageJson.isEmpty()) {
      texts.put("package.json", packageJson.replace('\'', '"'));
    }
    for (int i = 0; i < files.length; i += 2) {
      texts.put(files[i], i + 1 < files.length ? files[i + 1] : "");
    }
    return FilesOf.map(texts);
  }

  static BuildPlan plan(String packageJson, String... files) {
    return new NodeRules().plan(folder(packageJson, files), PlanRequest.NONE);
  }

  static List<String> steps(BuildPlan plan) {
    return plan.steps().stream().map(Step::command).toList();
  }

  /** What runs: a command, or {@code site FOLDER}, with {@code *} for a single page. */
  static String outcome(BuildPlan plan) {
    return plan.site()
        .map(site -> "site " + site.directory() + (site.singlePage() ? " *" : ""))
        .orElseGet(
            () -> plan.processes().stream().map(Process::command).findFirst().orElse("nothing"));
  }
}
