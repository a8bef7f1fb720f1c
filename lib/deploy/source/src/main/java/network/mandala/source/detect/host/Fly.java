package network.mandala.source.detect.host;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import network.mandala.plan.Process;

/** fly.toml. */
final class Fly {
  /** What Fly calls the process of a program that names none. */
  private static final String USUAL_PROCESS = "app";

  private Fly() {}

  static HostFacts read(JsonNode file, String from) {
    var facts =
        new FactsBuilder(from).release(file.path("deploy").path("release_command").asText(""));
    JsonNode service =
        file.path("http_service").isObject()
            ? file.path("http_service")
            : file.path("services").path(0);
    processes(file, service, facts);
    facts.port(service.path("internal_port")).port(file.path("env").path("PORT"));
    for (JsonNode checks :
        List.of(service.path("checks"), service.path("http_checks"), file.path("checks"))) {
      checks.forEach(check -> facts.healthCheck(check.path("path")));
    }
    return facts.facts();
  }

  private static void processes(JsonNode file, JsonNode service, FactsBuilder facts) {
    var commands = new LinkedHashMap<String, String>();
    file.path("processes").forEachEntry((name, command) -> commands.put(name, command.asText("")));
    if (commands.isEmpty()) {
      // The entrypoint, when there is one, is part of the image that Fly started.
      var command = file.at("/experimental/cmd");
      facts.web(
          command.size() > 1
              ? CommandLine.quoted(command.valueStream().map(JsonNode::asText).toList())
              : FactsBuilder.command(command));
      return;
    }
    String listening = listening(commands, service);
    commands.forEach(
        (name, command) -> {
          if (name.equals(listening)) {
            facts.web(command);
          } else {
            facts.background(name.equals(USUAL_PROCESS) ? Process.WORKER : name, command);
          }
        });
  }

  private static String listening(LinkedHashMap<String, String> commands, JsonNode service) {
    if (service.isMissingNode()) {
      return "";
    }
    String named = service.path("processes").path(0).asText("");
    return List.of(named, USUAL_PROCESS, Process.WEB).stream()
        .filter(commands::containsKey)
        .findFirst()
        .orElseGet(() -> commands.firstEntry().getKey());
  }
}
