package network.mandala.mesh.message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import network.mandala.http.Json;

/** A record of the Mycelium mesh's control fabric, with that mesh's JSON names. */
public sealed interface Message {
  String appName();

  ObjectNode json();

  /**
   * Which bundle an app runs.
   *
   * @param min how many instances run in the whole mesh, if the budget allows them
   * @param max how many may run under load
   * @param port the first one that instances try; 0 takes any
   */
  record Plan(String appName, String digest, int min, int max, int port) implements Message {
    public boolean growsFromOne() {
      return min == 1 && max > 1;
    }

    @Override
    public ObjectNode json() {
      return Json.object()
          .put("appName", appName)
          .put("digest", digest)
          .put("min", min)
          .put("max", max)
          .put("port", port);
    }
  }

  /** What an app may use: instances in the whole mesh, and CPU and memory for each of them. */
  record Budget(String appName, int maxInstances, int cpuMilli, int memoryMb) implements Message {
    @Override
    public ObjectNode json() {
      return Json.object()
          .put("appName", appName)
          .put("maxInstances", maxInstances)
          .put("cpu_milli", cpuMilli)
          .put("memory_mb", memoryMb);
    }
  }

  /**
   * Where an app answers.
   *
   * @param url its path, if any, is put before that of each request
   */
  record Endpoint(String appName, URI url, String nodeId) implements Message {
    @Override
    public ObjectNode json() {
      return Json.object().put("appName", appName).put("url", url.toString()).put("nodeID", nodeId);
    }
  }
}
