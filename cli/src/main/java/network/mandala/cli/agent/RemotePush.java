package network.mandala.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.cli.remote.BridgeClient;
import network.mandala.kubernetes.agent.DataGuard;
import network.mandala.manifest.Manifest;

/** Brings a packed source to a bridge and tells what becomes of it. */
final class RemotePush {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final BridgeClient bridge;
  private final Console console;
  private final String project;

  RemotePush(BridgeClient bridge, Console console, String project) {
    this.bridge = bridge;
    this.console = console;
    this.project = project;
  }

  /**
   * @param timeout null: nobody waits for more than that it was taken
   */
  void push(String agent, Path source, DataGuard.Intent data, Duration timeout) {
    var deployments = BridgeClient.path("projects", project, "deployments");
    var opened = bridge.post(deployments, Map.of());
    var url =
        opened.path("uploadUrl").asText() + "?deleteData=" + (data == DataGuard.Intent.DELETE);
    bridge.upload(
        agent.equals(Manifest.AGENT)
            ? url
            : url + "&serviceName=" + URLEncoder.encode(agent, StandardCharsets.UTF_8),
        source);
    console.progress("the source is uploaded");
    if (timeout != null) {
      follow(deployments + "/" + opened.path("id").asText(), timeout);
    }
  }

  /** As the bridge tells it; who cannot hear it, or no longer, asks. */
  private void follow(String deployment, Duration timeout) {
    var end = Instant.now().plus(timeout);
    var told = new DeploymentProgress(console);
    while (true) {
      var now = bridge.get(deployment);
      if (isOver(now)) {
        return;
      }
      if (Instant.now().isAfter(end)) {
        throw new Failure(
            "timed out after %d s; last status: %s. The operation continues; --timeout waits longer"
                .formatted(timeout.toSeconds(), now.path("message").asText()));
      }
      try (var events =
          bridge.events(
              now.path("eventsUrl").asText(), told.last(), Duration.between(Instant.now(), end))) {
        events.forEach(told::tell);
      }
      pause();
    }
  }

  private static boolean isOver(JsonNode deployment) {
    var message = deployment.path("message").asText();
    return switch (deployment.path("state").asText()) {
      case "READY" -> true;
      case "FAILED" -> throw new Failure(message);
      case "SUPERSEDED" -> throw new Failure("a later push replaced this one");
      default -> false;
    };
  }

  private static void pause() {
    try {
      Thread.sleep(PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("interrupted while waiting for the bridge", e);
    }
  }
}
