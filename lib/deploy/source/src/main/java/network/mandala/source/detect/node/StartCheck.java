package network.mandala.source.detect.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.PlanRefused;

/** Whether the file that a command runs is there, or is made before it runs. */
record StartCheck(Project project, Optional<Production> framework) {

  /**
   * @throws PlanRefused when nothing makes it
   */
  Start check(Start start) {
    var line = CommandLine.parts(start.command().value()).getFirst();
    var words = line.invocation();
    boolean runsFile =
        line.isSimple() && words.size() > 1 && words.getFirst().matches("node|tsx|ts-node|bun");
    if (!runsFile || words.get(1).matches("[-/].*|.*[$*].*|run|x|ace")) {
      return start;
    }
    String file = words.get(1);
    if (StartFile.existing(project.files(), file).isPresent()
        || isFolderWithMain(file)
        || isMade(start)) {
      return start;
    }
    if (project.files().has("tsconfig.json")
        && StartFile.source(project.files(), file).isPresent()) {
      var build = new ArrayList<>(start.build());
      build.add("tsc");
      return new Start(start.forDevelopers(), build, start.command());
    }
    throw PlanRefused.noStart(
        "The program starts with \"%s\" (%s), which is not there, and no build script makes it.%s",
        file, start.command().from(), advice(file));
  }

  /** Node.js runs the main of a folder that it is given: {@code node .} */
  private boolean isFolderWithMain(String file) {
    String folder = SourceText.normalize(file);
    return folder.isEmpty()
        ? StartFile.usualOfNode(project).isPresent()
        : project.files().has(folder + "/" + PackageJson.NAME);
  }

  private boolean isMade(Start start) {
    return !start.build().isEmpty()
        || framework.isPresent()
        || BuildSteps.script(project).isPresent()
        || InstallScripts.of(project).needed();
  }

  private String advice(String file) {
    String name = file.substring(file.lastIndexOf('/') + 1).replaceFirst("\\.\\w+$", "");
    List<String> similar =
        project.files().paths().stream()
            .filter(path -> path.matches("(.*/)?" + Pattern.quote(name) + "\\.([cm]?[jt]s)"))
            .limit(3)
            .toList();
    return similar.isEmpty()
        ? " Add the file, or name another one with {ENTRY}."
        : " There is %s: name the right one with {ENTRY}.".formatted(String.join(", ", similar));
  }
}
