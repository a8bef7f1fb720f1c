package network.mandala.cli.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mandala.source.node.AgentSetup;

/** A small program to begin with. Its files are resources of this class. */
enum Template {
  CHAT_AGENT(
      "chat-agent",
      "an agent with a tool, made with the OpenAI Agents SDK, that uses a model of the installation",
      List.of("--models"),
      "main.py",
      "requirements.txt"),
  OPENCLAW(
      "openclaw",
      "OpenClaw: an assistant that you reach in a browser, in Telegram or in Discord",
      List.of(),
      ".npmrc",
      "agent-manifest.json",
      "configure.js",
      "package-lock.json",
      "package.json"),
  AGIDENTITY(
      "agidentity",
      "AGIdentity: an agent with a wallet, which you reach by encrypted messages",
      List.of(),
      "agent-manifest.json",
      "build.sh",
      AgentSetup.SCRIPT,
      "package.json"),
  N8N("n8n", "n8n: workflows that you draw in a browser", List.of(), "agent-manifest.json"),
  MCP_NODE(
      "mcp-node",
      "tools for AI agents: an MCP server in Node.js",
      List.of(),
      "package.json",
      "server.js"),
  MCP_PYTHON(
      "mcp-python",
      "tools for AI agents: an MCP server in Python",
      List.of(),
      "requirements.txt",
      "server.py");

  private final String word;
  private final String description;
  private final List<String> pushOptions;
  private final List<String> files;

  Template(String word, String description, List<String> pushOptions, String... files) {
    this.word = word;
    this.description = description;
    this.pushOptions = pushOptions;
    this.files = List.of(files);
  }

  static Optional<Template> parse(String word) {
    return Arrays.stream(values()).filter(template -> template.word.equals(word)).findFirst();
  }

  /** All of them, one in a line. */
  static String list() {
    return Arrays.stream(values())
        .map(template -> "  %-12s %s".formatted(template.word, template.description))
        .collect(Collectors.joining("\n"));
  }

  /** What {@code mandala agent push} needs to be told. */
  List<String> pushOptions() {
    return pushOptions;
  }

  List<String> files() {
    return files;
  }

  void writeTo(Path folder) throws IOException {
    var name = AgentName.ofFolder(folder).orElse(word);
    Files.createDirectories(folder);
    for (String file : files) {
      Files.writeString(folder.resolve(file), read(file).replace("AGENT_NAME", name));
    }
  }

  Map<String, String> contents() {
    return files.stream().collect(Collectors.toMap(file -> file, this::read));
  }

  private String read(String file) {
    if (file.equals("configure.js") || file.equals(AgentSetup.SCRIPT)) {
      return AgentSetup.script(word);
    }
    try (var in = Template.class.getResourceAsStream("templates/" + word + "/" + file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
