package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.HTTPHeader;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import network.mandala.operator.agent.decide.release.ReleaseContent;

/**
 * The probes of an agent's container. The startup probe runs every second, so a pod is ready within
 * a second of listening. A program without a port or health check has no probes.
 *
 * @param url the agent's public URL
 */
public record AgentProbes(ReleaseContent content, String url, Duration rolloutTimeout) {

  private static final int SECONDS_BETWEEN_CONNECTIONS = 10;

  /** A busy machine is slow to accept, and a pod that fails leaves its Service. */
  static final int SECONDS_TO_CONNECT = 5;

  private static final int FAILURES_TO_UNREADY = 3;

  /** Null if the release has no probes. */
  Probe startup() {
    if (!content.hasProbes()) {
      return null;
    }
    return request()
        .withPeriodSeconds(1)
        .withFailureThreshold(
            (int) Math.max(1, ReadinessTimeouts.startup(content, rolloutTimeout).toSeconds()))
        .build();
  }

  /** Null if the release has no probes. */
  Probe readiness() {
    return content.hasProbes()
        ? request().withPeriodSeconds(period()).withFailureThreshold(unready()).build()
        : null;
  }

  /** Null without a health check: a failed TCP probe causes no restart. */
  Probe liveness() {
    return content.healthCheck() == null
        ? null
        : request()
            .withPeriodSeconds(period())
            .withFailureThreshold(content.healthCheck().failureThreshold())
            .build();
  }

  /** Describes a failure, to follow "The program runs but". */
  public String describe() {
    var check = content.healthCheck();
    if (check == null) {
      return "accepts no connections on port " + content.ports().getFirst();
    }
    return check.command().isEmpty()
        ? "does not answer GET %s on port %d with a status from 200 to 399"
            .formatted(check.path(), port())
        : "fails its health check command %s".formatted(String.join(" ", check.command()));
  }

  /** How to fix a failure. */
  public String advice() {
    return content.healthCheck() == null || content.healthCheck().command().isEmpty()
        ? "Listen on the port in the PORT variable and on all addresses (0.0.0.0), or correct spec.ports and spec.healthCheck."
        : "Run the command in the container to see why, or correct spec.healthCheck.";
  }

  private ProbeBuilder request() {
    var check = content.healthCheck();
    if (check == null) {
      return new ProbeBuilder()
          .withTimeoutSeconds(SECONDS_TO_CONNECT)
          .withNewTcpSocket()
          .withNewPort(port())
          .endTcpSocket();
    }
    var probe = new ProbeBuilder().withTimeoutSeconds(check.timeoutSeconds());
    return check.command().isEmpty()
        ? probe
            .withNewHttpGet()
            .withPath(check.path())
            .withNewPort(port())
            .withHttpHeaders(ingressHeaders())
            .endHttpGet()
        : probe.withNewExec().withCommand(check.command()).endExec();
  }

  /**
   * Imitates the ingress: some programs reject other host names, plain HTTP or a missing client
   * address. The address is from a range reserved for documentation.
   */
  private List<HTTPHeader> ingressHeaders() {
    var address = URI.create(url);
    return List.of(
        new HTTPHeader("Host", address.getAuthority()),
        new HTTPHeader("X-Forwarded-For", "192.0.2.1"),
        new HTTPHeader("X-Forwarded-Proto", address.getScheme()));
  }

  private int period() {
    return content.healthCheck() == null
        ? SECONDS_BETWEEN_CONNECTIONS
        : content.healthCheck().intervalSeconds();
  }

  private int unready() {
    return content.healthCheck() == null
        ? FAILURES_TO_UNREADY
        : Math.min(FAILURES_TO_UNREADY, content.healthCheck().failureThreshold());
  }

  /** The port of a TCP or HTTP probe. */
  public int port() {
    var check = content.healthCheck();
    return check == null || check.port() == null ? content.ports().getFirst() : check.port();
  }
}
