package network.mandala.source.detect.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRequest;
import network.mandala.source.SourceFiles;

/**
 * OpenClaw and AGIdentity need settings that only the installation knows. A source that starts one
 * of them as it is gets a script for that, and a package.json that runs the script.
 */
public final class AgentSetup {
  /** Where the script lies in the source. */
  public static final String SCRIPT = "mandala-setup.mjs";

  private static final String OPENCLAW = "openclaw";
  private static final String AGIDENTITY = "agidentity";
  private static final String GATEWAY = "openclaw gateway";

  /** AGIdentity lists it as a folder beside its own, and imports nothing of it. */
  private static final String UNUSED_PACKAGE = "@bsv/mandala-cli";

  private AgentSetup() {}

  /** Files to write into the source, by name; none for other programs. */
  public static Map<String, String> changes(SourceFiles files) {
    var text = files.text(PackageJson.NAME).orElse("");
    if (files.has(SCRIPT) || !(text.contains(OPENCLAW) || text.contains(AGIDENTITY))) {
      return Map.of();
    }
    var json = PackageJson.read(files);
    if (json.dependencies().contains(OPENCLAW)) {
      return openClaw(files, json);
    }
    return json.text("name").equals(Optional.of(AGIDENTITY)) ? agIdentity(json) : Map.of();
  }

  /**
   * Starts an agent of type agidentity by dist/start.js, unless the request or the script says how.
   *
   * @param type the agent's {@code spec.type}
   */
  public static PlanRequest withConvention(PlanRequest request, String type, SourceFiles files) {
    return type.equals(AGIDENTITY)
            && request.entry().isEmpty()
            && request.command().isEmpty()
            && !applied(files).has(SCRIPT)
        ? request.withEntry("dist/start.js", "the convention of its spec.type")
        : request;
  }

  /** The source as it is after {@link #changes}. */
  public static SourceFiles applied(SourceFiles files) {
    var changes = changes(files);
    if (changes.isEmpty()) {
      return files;
    }
    var paths = new TreeSet<>(files.paths());
    paths.addAll(changes.keySet());
    return new Changed(files, changes, paths);
  }

  /**
   * @param type openclaw or agidentity
   */
  public static String script(String type) {
    try (var in = AgentSetup.class.getResourceAsStream(type + ".mjs")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** OpenClaw opens its port before it can answer. */
  static Optional<Found<String>> healthCheck(Found<String> command) {
    return command.value().contains(GATEWAY)
        ? Optional.of(new Found<>("/startupz", "OpenClaw"))
        : Optional.empty();
  }

  private static Map<String, String> openClaw(SourceFiles files, PackageJson json) {
    boolean hasCode =
        files.paths().stream().anyMatch(path -> path.matches("(src/)?[^/]+\\.[cm]?[jt]s"));
    var start =
        json.script("start")
            .orElse(hasCode ? "" : GATEWAY + " --ambient-channels")
            .replaceFirst("^(npx|exec) +", "");
    if (!start.startsWith(GATEWAY)) {
      return Map.of();
    }
    if (json.text("engines", "node").isEmpty()) {
      section(json, "engines").put("node", "24.x");
    }
    return startedBy("node " + SCRIPT + " && exec " + start, json, OPENCLAW);
  }

  private static Map<String, String> agIdentity(PackageJson json) {
    if (!json.script("start").equals(Optional.of("node dist/start.js"))) {
      return Map.of();
    }
    if (json.version(UNUSED_PACKAGE).startsWith("file:..")) {
      section(json, "dependencies").remove(UNUSED_PACKAGE);
    }
    return startedBy("node " + SCRIPT, json, AGIDENTITY);
  }

  private static Map<String, String> startedBy(String command, PackageJson json, String type) {
    section(json, "scripts").put("start", command);
    return Map.of(PackageJson.NAME, json.root().toPrettyString(), SCRIPT, script(type));
  }

  private static ObjectNode section(PackageJson json, String name) {
    return json.root().path(name) instanceof ObjectNode there
        ? there
        : ((ObjectNode) json.root()).putObject(name);
  }

  private record Changed(SourceFiles files, Map<String, String> changes, NavigableSet<String> paths)
      implements SourceFiles {
    @Override
    public Optional<String> text(String path) {
      return Optional.ofNullable(changes.get(path)).or(() -> files.text(path));
    }
  }
}
