package network.mandala.mesh;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import network.mandala.http.Json;
import network.mandala.mesh.agent.AppStatus;
import network.mandala.mesh.edge.Backend;
import network.mandala.mesh.fabric.Peer;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.message.Desired;
import network.mandala.mesh.sandbox.Sandbox;
import network.mandala.terminal.Failure;

/** What runs where, as JSON, for as long as the mesh runs. Not thread-safe. */
final class StatusFile {
  private final Path file;
  private final String edgeUrl;
  private final Sandbox sandbox;
  private final Log log;
  private JsonNode written;
  private boolean hasWarned;

  StatusFile(Path file, String edgeUrl, Sandbox sandbox, Log log) {
    this.file = file;
    this.edgeUrl = edgeUrl;
    this.sandbox = sandbox;
    this.log = log;
  }

  /** Has no members while there is no file. */
  static JsonNode load(Path file) throws IOException {
    try {
      return Json.PLAIN.readTree(Files.readAllBytes(file));
    } catch (NoSuchFileException _) {
      return Json.object();
    }
  }

  /** A full disk does not stop the mesh. */
  void writeIfChanged(
      Desired desired, List<AppStatus> apps, List<Backend> backends, List<Peer> peers) {
    var json = Json.object().put("edge", edgeUrl).put("isolated", sandbox.isolates());
    var byName = json.putObject("apps");
    for (var app : apps) {
      var instances =
          byName
              .putObject(app.name())
              .put("digest", app.digest())
              .put("plannedAtMs", app.plannedAt().toEpochMilli())
              .put("state", app.state().name().toLowerCase(Locale.ROOT))
              .put("problem", app.problem())
              .put("hasFiles", desired.hasFiles(app.name()))
              .putArray("instances");
      for (var it : app.serving()) {
        instances
            .addObject()
            .put("nodeID", it.backend().endpoint().nodeId())
            .put("digest", it.digest())
            .put("pid", it.pid());
      }
    }
    json.putArray("endpoints").addAll(backends.stream().map(it -> it.endpoint().json()).toList());
    var machines = json.putArray("machines");
    peers.forEach(peer -> peer.kind().writeTo(machines.addObject().put("id", peer.id())));
    try {
      if (!json.equals(written)) {
        RunFolder.replace(file, Json.bytes(json));
        written = json;
        hasWarned = false;
      }
    } catch (IOException e) {
      if (!hasWarned) {
        log.warn("Cannot write %s: %s", file, Failure.words(e));
      }
      hasWarned = true;
    }
  }
}
