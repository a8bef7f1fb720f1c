package network.mandala.source.detect.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.regex.Pattern;

/** The file of Docker Compose, if it builds one program. */
final class Compose {
  /** Many of these files are for the developer's own machine. */
  private static final Pattern FOR_DEVELOPMENT =
      Pattern.compile("\\b(dev|develop|runserver|nodemon|watch|reload|debug)\\b");

  private Compose() {}

  static HostFacts read(JsonNode file, String from) {
    var facts = new FactsBuilder(from);
    var built = new ArrayList<JsonNode>();
    for (JsonNode service : file.path("services")) {
      if (service.has("build") && isTop(service.path("build"))) {
        built.add(service);
      }
    }
    if (built.size() != 1) {
      return facts.facts();
    }
    JsonNode service = built.getFirst();
    String command = command(service.path("command"));
    boolean listens = service.has("ports") || service.has("expose");
    if (!FOR_DEVELOPMENT.matcher(command).find()) {
      if (listens) {
        facts.web(command);
      } else {
        facts.background("worker", command);
      }
    }
    service.path("ports").forEach(port -> facts.port(inside(port)));
    service.path("expose").forEach(facts::port);
    return facts.facts();
  }

  private static boolean isTop(JsonNode build) {
    String folder = build.isTextual() ? build.textValue() : build.path("context").asText(".");
    return folder.matches("\\.?/?");
  }

  /** A list holds the words of one command. */
  private static String command(JsonNode command) {
    return command.isArray()
        ? CommandLine.quoted(command.valueStream().map(JsonNode::asText).toList())
        : command.asText("");
  }

  /** A port is written as 3000, 8080:3000, 127.0.0.1:8080:3000/tcp, or as an object. */
  private static JsonNode inside(JsonNode port) {
    if (port.isObject()) {
      return port.path("target");
    }
    String text = port.asText().replaceFirst("/\\w+$", "");
    return TextNode.valueOf(text.substring(text.lastIndexOf(':') + 1));
  }
}
