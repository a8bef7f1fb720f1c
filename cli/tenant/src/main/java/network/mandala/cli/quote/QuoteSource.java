package network.mandala.cli.quote;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mandala.agent.spec.NightlyBackups;
import network.mandala.http.Json;
import network.mandala.manifest.Deployment;
import network.mandala.manifest.Manifest;
import network.mandala.plan.AgentFields;
import network.mandala.plan.Deployed;
import network.mandala.plan.ServicePlan;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.service.folder.AgentName;
import network.mandala.tenant.service.folder.SourceFolder;
import network.mandala.terminal.Failure;

/** Where the agents of a quote are read: a file with resources, or a source folder. */
final class QuoteSource {

  private static final int MOST_BYTES = 4 << 20;
  private static final Path STANDARD_INPUT = Path.of("-");

  /** Stands for the source, which costs nothing by itself. */
  private static final String NO_ARTIFACT = "source@sha256:" + "0".repeat(64);

  private QuoteSource() {}

  /**
   * @param input read where the path is {@code -}
   */
  static List<QuotedAgent> read(Path path, InputStream input) {
    if (Files.isDirectory(path)) {
      var agents = ofFolder(path);
      agents.forEach(
          agent ->
              NightlyBackups.addTo(
                  agent.name(),
                  (ObjectNode) agent.fields(),
                  Json.object(),
                  NightlyBackups.UNLIMITED));
      return agents;
    }
    try (var in = path.equals(STANDARD_INPUT) ? input : open(path)) {
      var bytes = in.readNBytes(MOST_BYTES + 1);
      if (bytes.length > MOST_BYTES) {
        throw new Failure(path + " has more than 4 MiB: name a file with Agents");
      }
      return AgentFile.read(new String(bytes, StandardCharsets.UTF_8), path.toString());
    } catch (IOException e) {
      throw new Failure("cannot read " + path + ": " + e.getMessage(), e);
    }
  }

  private static InputStream open(Path path) throws IOException {
    if (!Files.exists(path)) {
      throw new Failure(
          "there is no file "
              + path
              + ": name a file with Agents, or a folder with an "
              + Manifest.FILE);
    }
    return Files.newInputStream(path);
  }

  private static List<ServicePlan> plan(SourceFolder source, Path folder) {
    try {
      return source
          .plan(
              AgentName.ofFolder(folder).orElse(Manifest.AGENT),
              ProgramChoice.NONE,
              Deployed.NOTHING)
          .services();
    } catch (TenantError refused) {
      throw new Failure(
          "%s has no %s and cannot be planned: name a file with an Agent. A push would say: %s"
              .formatted(folder, Manifest.FILE, refused.getMessage()),
          refused);
    }
  }

  private static QuotedAgent quoted(ServicePlan service) {
    var spec = AgentFields.of(service);
    spec.putIfAbsent("source", Json.object().put("artifact", NO_ARTIFACT));
    return new QuotedAgent("", service.name(), spec);
  }

  private static List<QuotedAgent> ofFolder(Path folder) {
    var source = SourceFolder.of(folder);
    if (source.manifest().isEmpty()) {
      return plan(source, folder).stream().map(QuoteSource::quoted).toList();
    }
    var manifest = source.manifest().get();
    var projects =
        manifest.deployments().stream()
            .filter(Deployment::isOurs)
            .map(Deployment::project)
            .filter(project -> !project.isEmpty())
            .distinct()
            .toList();
    var project = projects.size() == 1 ? projects.getFirst() : "";
    return manifest.services().stream()
        .map(
            service ->
                new QuotedAgent(
                    project,
                    service.name(),
                    Json.PLAIN.valueToTree(service.spec(NO_ARTIFACT, Map.of()))))
        .toList();
  }
}
