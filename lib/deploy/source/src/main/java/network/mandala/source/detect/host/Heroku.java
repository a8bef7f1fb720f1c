package network.mandala.source.detect.host;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;

/** What Heroku and Dokku read beside a Procfile. */
final class Heroku {
  private Heroku() {}

  /** heroku.yml. */
  static HostFacts manifest(JsonNode file, String from) {
    var commands = new LinkedHashMap<String, String>();
    file.path("run").forEachEntry((name, process) -> commands.put(name, command(process)));
    commands.values().removeIf(String::isEmpty);
    return new FactsBuilder(from)
        .processes(commands)
        .release(command(file.path("release")))
        .facts();
  }

  private static String command(JsonNode process) {
    return FactsBuilder.command(process.isObject() ? process.path("command") : process);
  }

  /** app.json. */
  static HostFacts app(JsonNode file, String from) {
    var facts = new FactsBuilder(from);
    file.path("healthchecks")
        .path("web")
        .forEach(check -> facts.healthCheck(check.path("path")).port(check.path("port")));
    var commands = file.path("cron").findValuesAsText("command");
    if (!commands.isEmpty()) {
      facts.note(
          "%s runs \"%s\" at times. That does not happen here."
              .formatted(from, String.join("\", \"", commands)));
    }
    return facts.facts();
  }
}
