package network.mandala.source.detect.node;

import java.util.List;
import java.util.Optional;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;

/** Finds the folder of the program where package.json stands above it. */
record ProgramFolder(Project root, PlanRequest request) {

  /** Empty: the program is at the top. */
  Optional<Delegation> find() {
    if (request.command().isPresent() || request.entry().isPresent()) {
      return Optional.empty();
    }
    var start = new Scripts(root).start("start").map(Start::command);
    var delegation = start.flatMap(command -> Delegation.of(root, command));
    if (delegation.isPresent()) {
      return delegation;
    }
    if (!root.workspace().exists()
        || start.filter(found -> !Delegation.isForAll(found)).isPresent()) {
      return Optional.empty();
    }
    var programs = root.workspace().folders().stream().filter(this::isProgram).toList();
    if (programs.isEmpty() || isProgramAtTop()) {
      return Optional.empty();
    }
    if (programs.size() > 1) {
      throw several(programs);
    }
    return Optional.of(new Delegation(programs.getFirst(), Optional.<Found<String>>empty()));
  }

  private boolean isProgramAtTop() {
    return StartFile.usual(root).isPresent()
        || Frameworks.of(root).isPresent()
            && (root.files().has("index.html")
                || root.files().hasFolder("src")
                || root.files().hasFolder("app")
                || root.files().hasFolder("pages"));
  }

  /** Others are libraries, settings and tests of the programs. */
  private boolean isProgram(String folder) {
    var member = root.member(folder);
    var json = member.json();
    if (folder.matches("(.*[/-])?e2e|.*/(eslint|tsconfig|typescript-config).*")) {
      return false;
    }
    if (new Scripts(member).start("start").isPresent()) {
      return true;
    }
    boolean isLibrary =
        json.root().has("exports") || json.root().has("types") || json.root().has("module");
    return !isLibrary
        && (Frameworks.of(member).isPresent()
            || Servers.hasFramework(member) && StartFile.usual(member).isPresent());
  }

  private static PlanRefused several(List<String> folders) {
    return PlanRefused.severalPrograms(
        "There are several programs in this workspace: %s. Say which one with {DIRECTORY}.",
        String.join(", ", folders));
  }
}
