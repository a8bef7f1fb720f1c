package network.mandala.cli.fedai;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** The option {@code --latency-targets}, and its measurement. */
final class LatencyTargets {
  private static final int MAX_TARGETS = 20;
  private static final int TIMEOUT_MILLIS = 3000;
  private static final double NANOS_PER_MILLI = 1e6;

  @Option(
      names = "--latency-targets",
      paramLabel = "HOST",
      split = ",",
      description =
          "Up to 20 hosts, HOST:PORT or URLs to time a TCP connection to (default: none; port 443).")
  private List<String> targets = List.of();

  /** An entry for each target. Its latencyMs is null if it accepted no connection. */
  ArrayNode measure() {
    if (targets.size() > MAX_TARGETS) {
      throw new Failure("--latency-targets takes at most " + MAX_TARGETS);
    }
    var results = Json.array();
    for (var target : targets) {
      var address = address(target.strip());
      var result = results.addObject().put("target", target.strip());
      try (var socket = new Socket()) {
        long start = System.nanoTime();
        socket.connect(address, TIMEOUT_MILLIS);
        result.put("latencyMs", Math.round((System.nanoTime() - start) / NANOS_PER_MILLI));
      } catch (IOException e) {
        result.putNull("latencyMs");
      }
    }
    return results;
  }

  private static InetSocketAddress address(String target) {
    try {
      var url = URI.create(target.contains("://") ? target : "https://" + target);
      int usual = url.getScheme().matches("http|ws") ? 80 : 443;
      return new InetSocketAddress(url.getHost(), url.getPort() < 0 ? usual : url.getPort());
    } catch (IllegalArgumentException e) {
      throw new Failure("--latency-targets must be hosts, HOST:PORT or URLs, was " + target, e);
    }
  }
}
