package network.mandala.source.detect.host;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Process;

/** Collects what one file says. What is empty or of another type than usual is passed over. */
final class FactsBuilder {
  private final String from;
  private final List<Process> processes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private Optional<Found<String>> release = Optional.empty();
  private Optional<Found<String>> buildCommand = Optional.empty();
  private Optional<Found<String>> siteFolder = Optional.empty();
  private Optional<Found<Integer>> port = Optional.empty();
  private Optional<Found<String>> healthCheck = Optional.empty();

  FactsBuilder(String from) {
    this.from = from;
  }

  /** Several commands are run in turn. */
  static String command(JsonNode node) {
    var commands =
        (node.isArray() ? node.valueStream() : Stream.of(node))
            .map(one -> one.isObject() ? one.path("cmd") : one)
            .filter(JsonNode::isTextual)
            .map(one -> one.textValue().strip())
            .filter(one -> !one.isEmpty())
            .toList();
    return commands.isEmpty() ? "" : CommandLine.inTurn(commands);
  }

  FactsBuilder web(String command) {
    if (!command.isBlank()) {
      processes.addFirst(Process.web(new Found<>(start(command), from)));
    }
    return this;
  }

  FactsBuilder background(String name, String command) {
    if (!command.isBlank()) {
      processes.add(new Process(name, start(command), false, from));
    }
    return this;
  }

  /**
   * Some owners call the one that listens "api" or "app"; then it is known by the port that it is
   * given.
   */
  FactsBuilder processes(Map<String, String> named) {
    var commands = new LinkedHashMap<>(named);
    String listening =
        commands.containsKey(Process.WEB)
            ? Process.WEB
            : commands.keySet().stream()
                .filter(name -> CommandLine.usesPort(commands.get(name)))
                .findFirst()
                .orElse("");
    commands.forEach(
        (name, command) -> {
          if (name.equals(listening)) {
            processes.addFirst(new Process(name, start(command), true, from));
          } else {
            background(name, command);
          }
        });
    return this;
  }

  /** What is installed once need not be installed at each start. */
  private static String start(String command) {
    String rest = UsualInstallation.without(command);
    return rest.isEmpty() ? command.strip() : rest;
  }

  FactsBuilder release(String command) {
    release = found(command);
    return this;
  }

  FactsBuilder build(String command) {
    buildCommand = found(UsualInstallation.without(command));
    return this;
  }

  /** The folders of frameworks with a server, such as .next, are no sites. */
  FactsBuilder site(String folder) {
    String plain = folder.strip().replaceAll("^(\\./|/)+|/+$", "");
    if (!folder.isBlank() && !plain.matches("(.*/)?\\.[^/.][^/]*")) {
      siteFolder = Optional.of(new Found<>(plain.equals(".") ? "" : plain, from));
    }
    return this;
  }

  /** The first one counts. */
  FactsBuilder port(JsonNode number) {
    int value = number.asInt(0);
    if (port.isEmpty() && value > 0 && value < 65536) {
      port = Optional.of(new Found<>(value, from));
    }
    return this;
  }

  /** The first one counts. */
  FactsBuilder healthCheck(JsonNode path) {
    String value = path.asText("").strip();
    if (healthCheck.isEmpty() && value.startsWith("/")) {
      healthCheck = Optional.of(new Found<>(value, from));
    }
    return this;
  }

  FactsBuilder note(String note) {
    notes.add(note);
    return this;
  }

  private Optional<Found<String>> found(String text) {
    return text.isBlank() ? Optional.empty() : Optional.of(new Found<>(text.strip(), from));
  }

  HostFacts facts() {
    return new HostFacts(processes, release, buildCommand, siteFolder, port, healthCheck, notes);
  }
}
