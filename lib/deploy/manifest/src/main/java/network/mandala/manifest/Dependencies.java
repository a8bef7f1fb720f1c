package network.mandala.manifest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.http.Json;

/** What the packages of a program tell about how it has to run. */
public final class Dependencies {
  private static final String PACKAGE_JSON = "package.json";
  private static final List<String> SESSIONS_IN_NODE =
      List.of(
          "socket.io",
          "@nestjs/platform-socket.io",
          "sockjs",
          "@modelcontextprotocol/sdk",
          "@modelcontextprotocol/server",
          "@modelcontextprotocol/server-everything",
          "fastmcp");
  private static final Pattern SESSIONS_IN_PYTHON =
      Pattern.compile(
          "(?im)(^|[\"'])((python|flask)[-_]socketio|mcp|fastmcp|streamlit|gradio|chainlit|nicegui)(?![\\w.-])");

  private Dependencies() {}

  /**
   * Whether it keeps sessions in memory, so that a visitor has to stay with one pod.
   *
   * @param folder of the program; empty: the top
   */
  public static boolean keepSessions(SourceTree source, String folder) {
    var prefix = folder.isEmpty() ? "" : folder + "/";
    var ofNode = json(source, prefix + PACKAGE_JSON).path("dependencies");
    return SESSIONS_IN_NODE.stream().anyMatch(ofNode::has)
        || SourceTree.PACKAGE_LISTS.stream()
            .filter(name -> !name.equals(PACKAGE_JSON))
            .flatMap(name -> source.text(prefix + name).stream())
            .anyMatch(SESSIONS_IN_PYTHON.asPredicate());
  }

  /** The {@code agent.type} of a source that is OpenClaw or AGIdentity itself. */
  public static Optional<String> agentType(SourceTree source) {
    var json = json(source, PACKAGE_JSON);
    if (json.path("dependencies").has(TypeDefaults.OPENCLAW)) {
      return Optional.of(TypeDefaults.OPENCLAW);
    }
    return Optional.of(json.path("name").asText()).filter(TypeDefaults.AGIDENTITY::equals);
  }

  private static JsonNode json(SourceTree source, String path) {
    try {
      return Json.PLAIN.readTree(source.text(path).orElse(""));
    } catch (JsonProcessingException toldByTheBuild) {
      return Json.PLAIN.missingNode();
    }
  }
}
