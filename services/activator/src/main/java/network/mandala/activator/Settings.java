package network.mandala.activator;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import network.mandala.activator.access.AccessSettings;
import network.mandala.activator.edge.Edge;
import network.mandala.runtime.config.Variables;

/**
 * The activator's settings, which the chart passes as environment variables.
 *
 * @param port of requests; 0 picks a free port
 * @param healthPort of health and metrics; 0 picks a free port
 * @param longestHold how long a request waits for a pod
 * @param mostHeld requests that wait for one agent at a time
 * @param mostConnections requests of all agents at a time
 * @param toDrain how long requests may take at shutdown
 * @param edgePort of requests for spores; 0 picks a free port, -1 serves none
 * @param longestAnswer how long a spore may take to begin its answer
 * @param accessPort of requests for agents with members or a price; 0 picks a free port
 * @param internalPort of calls within a project; 0 picks a free port
 * @param bridge where the access proxy asks; null: nowhere
 * @param bridgeTokenFile with the secret for that; null without a bridge
 */
record Settings(
    int port,
    int healthPort,
    Duration longestHold,
    int mostHeld,
    int mostConnections,
    Duration toDrain,
    int edgePort,
    Duration longestAnswer,
    int accessPort,
    int internalPort,
    URI bridge,
    Path bridgeTokenFile) {

  private static final Duration LONGEST_PAID_ANSWER = Duration.ofMinutes(5);

  /**
   * @throws IllegalArgumentException naming each invalid variable
   */
  static Settings of(Map<String, String> environment) {
    var in = new Variables(environment, "MANDALA_ACTIVATOR_");
    var bridge = in.text("BRIDGE_URL", "");
    var tokenFile = in.text("BRIDGE_TOKEN_FILE", "");
    boolean hasBridge = bridge.matches("http://[A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]{1,5})?/?");
    if (!hasBridge && !bridge.isEmpty()) {
      in.reject("BRIDGE_URL", "must be http://HOST:PORT, was " + bridge);
    }
    if (hasBridge && tokenFile.isEmpty()) {
      in.reject("BRIDGE_TOKEN_FILE", "must be set with MANDALA_ACTIVATOR_BRIDGE_URL");
    }
    var settings =
        new Settings(
            in.number("PORT", 0, 65535, 8083),
            in.number("HEALTH_PORT", 0, 65535, 8081),
            Duration.ofSeconds(in.number("HOLD_SECONDS", 1, 3600, 60)),
            in.number("MOST_HELD", 1, 100_000, 100),
            in.number("MOST_CONNECTIONS", 1, 1_000_000, 4000),
            Duration.ofSeconds(in.number("DRAIN_SECONDS", 0, 3600, 30)),
            in.number("EDGE_PORT", -1, 65535, -1),
            Duration.ofSeconds(in.number("EDGE_ANSWER_SECONDS", 1, 3600, 60)),
            in.number("ACCESS_PORT", 0, 65535, 8085),
            in.number("INTERNAL_PORT", 0, 65535, 8086),
            hasBridge ? URI.create(bridge) : null,
            hasBridge ? Path.of(tokenFile) : null);
    in.failIfAnyProblem();
    return settings;
  }

  boolean hasEdge() {
    return edgePort >= 0;
  }

  AccessSettings access() {
    return new AccessSettings(
        "0.0.0.0",
        accessPort,
        internalPort,
        bridge,
        bridgeTokenFile,
        mostConnections,
        longestHold.plus(SleepWindow.MARGIN),
        LONGEST_PAID_ANSWER,
        toDrain);
  }

  Edge.Settings edge() {
    return new Edge.Settings(edgePort, mostConnections, toDrain, longestAnswer);
  }
}
