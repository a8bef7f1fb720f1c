package network.mandala.operator.agent.act;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.UnaryOperator;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.BuildStatus;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.AgentAction;
import network.mandala.operator.image.InstallationRegistry;
import network.mandala.operator.image.TopLayerImages;
import network.mandala.operator.reconcile.StatusWriter;

/**
 * Makes the image of a source in this process, if only the top layer changes. It has no failures of
 * its own: whatever is in the way, the Job builds the source or explains why not. Thread-safe.
 */
public final class PodlessBuilds {
  private final TopLayerImages images;
  private final Clock clock;
  private final StatusWriter<AgentStatus, Agent> statusWriter =
      new StatusWriter<>(Agent::new, UnaryOperator.identity());

  public PodlessBuilds(InstallationRegistry registry, Clock clock) {
    this.images = new TopLayerImages(registry);
    this.clock = clock;
  }

  /** Returns whether it has recorded an image in the status, which makes the plan outdated. */
  boolean build(AgentAction.BuildWithoutPod action, Agent agent, Context<Agent> context) {
    var input = action.input();
    var started = clock.instant();
    var today = LocalDate.ofInstant(started, ZoneOffset.UTC);
    var built = images.build(input.project(), action.projectUid(), action.request(), today);
    if (built.isEmpty()) {
      return false;
    }
    var log = List.of(new BuildLog.Step("top layer", built.get().log()));
    new BuildLogArchiver(context.getClient())
        .archive(agent, input.jobName(), () -> log, action.redaction());
    var image = built.get().image();
    var status =
        new BuildStatus(input.key(), null, time(started), time(clock.instant()), image, null);
    statusWriter.writeAndRememberIfChanged(context, agent, with(agent.getStatus(), status));
    return true;
  }

  /** The condition Built spoke of the earlier build. Its return is an Event, as after a Job. */
  private static AgentStatus with(AgentStatus status, BuildStatus build) {
    ObjectNode changed = Json.PLAIN.valueToTree(status);
    changed.putPOJO("build", build);
    changed
        .withArrayProperty("conditions")
        .removeIf(condition -> condition.path("type").asText().equals(AgentCondition.BUILT.word()));
    return Json.PLAIN.convertValue(changed, AgentStatus.class);
  }

  private static String time(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
