package network.mandala.source.detect.compose;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.plan.Notice;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.compose.model.ComposeModel;
import network.mandala.source.detect.compose.model.ComposePaths;

/**
 * What the first rules made of a Compose file. An application that has served by them keeps its
 * services, data and addresses, and is warned of what the present rules would change.
 */
record EarlierRules(ComposeProject project) {
  /** Empty if the present rules apply. */
  static Optional<EarlierRules> of(ComposeProject project) {
    return Optional.of(project).filter(ComposeProject::hasEarlierRules).map(EarlierRules::new);
  }

  /** Takes from a service's definition what these rules left out. */
  void reduce(String name, ObjectNode definition) {
    var left = new ArrayList<String>();
    for (var key :
        List.of(
            "configs",
            "secrets",
            "working_dir",
            "tmpfs",
            "shm_size",
            "ipc",
            "scale",
            "deploy/replicas",
            "deploy/labels")) {
      var pointer = JsonPointer.compile("/" + key);
      if (definition.at(pointer.head()) instanceof ObjectNode parent
          && parent.remove(pointer.last().getMatchingProperty()) != null) {
        left.add(key.replace('/', '.'));
      }
    }
    if (definition.get("volumes") instanceof ArrayNode volumes) {
      volumes
          .valueStream()
          .filter(this::isLeftOut)
          .filter(volume -> !volume.path("source").equals(definition.at("/build/context")))
          .forEach(volume -> left.add("the mount at " + volume.path("target").asText()));
      volumes.removeIf(this::isLeftOut);
    }
    if (!left.isEmpty()) {
      project.warnOfEarlierRules("%s runs without %s", name, Notice.listed(left));
    }
  }

  private boolean isLeftOut(JsonNode volume) {
    var source = volume.path("source").asText();
    return switch (volume.path("type").asText()) {
      case "volume" -> source.isEmpty() && ComposeMounts.namesData(volume.path("target").asText());
      case "bind" ->
          !ComposePaths.isOutside(source)
              && (ComposeModel.isTrue(volume.path("read_only")) || !holdsData(source));
      case "tmpfs" -> true;
      default -> false;
    };
  }

  private boolean holdsData(String source) {
    return !source.isEmpty()
        && !project.files().has(source)
        && !source.matches(".*\\w\\.\\w+")
        && (source.matches("(.*/)?(data|storage|uploads|media|instance)")
            || project.files().in(source).paths().stream()
                .allMatch(file -> file.startsWith(".") || file.matches(".*\\.(db|sqlite3?|log)")));
  }

  boolean uses(String name, String other) {
    var service = project.service(name);
    return service.path("depends_on").has(other) || ComposeProject.hasVariableFor(service, other);
  }

  /** The services that a published proxy waits for or has in a variable. */
  Set<String> behindProxies(ComposeRoles roles) {
    var proxies =
        roles.named(ComposeRoles.Role.PROXY).stream()
            .filter(proxy -> project.service(proxy).has("ports"))
            .toList();
    return roles.named(ComposeRoles.Role.PROGRAM).stream()
        .filter(program -> proxies.stream().anyMatch(proxy -> uses(proxy, program)))
        .collect(Collectors.toSet());
  }

  /** The ready-made images that have exactly the name of the folder's package. */
  List<String> ownImages(List<String> readyMade) {
    var input = project.input();
    if (!input.hasProgram()) {
      return List.of();
    }
    var packages = Engine.packageLists(project.files().in(input.folder()));
    return readyMade.stream()
        .filter(
            name ->
                Pattern.compile(
                        "(?im)(\"name\"\\s*:\\s*\"|^name\\s*=\\s*\"|^module )(\\S*/)?%s([\"/.]|$)"
                            .formatted(
                                Pattern.quote(
                                    Engine.imageName(
                                        project.service(name).path("image").asText("?")))))
                    .matcher(packages)
                    .find())
        .toList();
  }
}
