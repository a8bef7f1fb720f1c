package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import network.mandala.bridge.deploy.JdbiDeployments;
import network.mandala.bridge.deploy.ReleaseRequest;
import network.mandala.bridge.log.JdbiProjectLogs;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.http.sse.SseWriter;
import network.mandala.runtime.Pause;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Reply;

/**
 * Streams a deployment's progress as server-sent events. Streams are short and resume on any
 * replica, so shutdown need not wait for clients.
 */
public final class DeploymentEvents {
  private static final int MOST = 200;
  private static final Duration LONGEST = Duration.ofSeconds(15);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int MAX_ID = 18;

  private final JdbiDeployments deployments;
  private final ProjectStore projects;
  private final JdbiProjectLogs logs;
  private final EventAddress addresses;
  private final Clock clock;
  private final Semaphore permits = new Semaphore(MOST);

  public DeploymentEvents(
      JdbiDeployments deployments,
      ProjectStore projects,
      JdbiProjectLogs logs,
      SignedTokens signedTokens,
      Clock clock) {
    this.deployments = deployments;
    this.projects = projects;
    this.logs = logs;
    this.addresses = new EventAddress(signedTokens, clock);
    this.clock = clock;
  }

  record Permission(@JsonPropertyDescription("From `eventsUrl`.") String token) {}

  @Route(value = "GET /v2/projects/:id/deployments/:deployment/events", open = true)
  @Route.Doc("Stream a deployment's progress.")
  @Route.Header(name = "Last-Event-ID", text = "Last event received.")
  @Route.Success(
      text =
          "Events `log` (data: at, message; with an id) and `state` (data: state, message, url). The stream ends with the deployment or after some seconds; resume with Last-Event-ID.",
      media = "text/event-stream")
  Reply streamDeployment(
      IncomingRequest request, Map<String, String> variables, Parameters<Permission> query) {
    var token = Objects.toString(query.read().token(), "");
    var project = variables.get("id");
    var id = variables.get("deployment");
    if (!addresses.isOurs(project, id, token)) {
      throw Problem.forbidden(
          "The token is invalid or expired: get the deployment again for a new eventsUrl");
    }
    long last = last(request);
    if (deployment(project, id).isEmpty()) {
      throw Problem.notFound("There is no such deployment");
    }
    return Reply.events(out -> publish(project, id, last, new SseWriter(out)));
  }

  private static long last(IncomingRequest request) {
    var id = request.header("last-event-id").orElse("0");
    if (!id.matches("[0-9]{1," + MAX_ID + "}")) {
      throw Problem.invalid("Last-Event-ID: must be the ID of an event of this stream");
    }
    return Long.parseLong(id);
  }

  private void publish(String project, String id, long after, SseWriter out) throws IOException {
    if (!permits.tryAcquire()) {
      out.retry(5000);
      return;
    }
    try {
      out.retry(1000);
      long last = after;
      DeploymentProgress before = null;
      long end = System.nanoTime() + LONGEST.toNanos();
      while (System.nanoTime() - end < 0) {
        // Read the state first, so the lines are at least as new.
        var now = deployment(project, id).map(this::progress);
        for (var line : logs.ofDeploymentAfter(project, id, last).entrySet()) {
          last = line.getKey();
          var data =
              Map.of("at", line.getValue().at().toString(), "message", line.getValue().message());
          out.event(last, "log", Json.text(data));
        }
        if (now.isEmpty()) {
          return;
        }
        if (!now.get().equals(before)) {
          before = now.get();
          out.event("state", Json.text(before));
        }
        if (before.state().isLast() || !Pause.sleep(PAUSE)) {
          return;
        }
        out.ping();
      }
    } finally {
      permits.release();
    }
  }

  private Optional<ReleaseRequest> deployment(String project, String id) {
    return deployments.find(id).filter(found -> found.project().equals(project));
  }

  private DeploymentProgress progress(ReleaseRequest deployment) {
    Optional<Agent> agent =
        deployment.requested() == null
            ? Optional.empty()
            : projects
                .find(deployment.project())
                .flatMap(project -> projects.findAgent(project, deployment.requested().agent()));
    return DeploymentProgress.of(deployment, agent, clock.instant());
  }
}
