package network.mandala.operator.agent;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.Release;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.release.ImageResolution;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import org.junit.jupiter.api.Test;

/**
 * A rollback runs the digest that served, also if the cache of pods lags behind the Deployment's.
 */
class LatePodEventsTest {
  private static final String PULLED = "a@sha256:" + "5".repeat(64);

  private final AnAgent before = AnAgent.asking("source: {image: a}");
  private final Target first = before.target("a");
  private final AnAgent after =
      AnAgent.asking("source: {image: b}").recorded(first).with(podOfFirstRelease());

  private Pod podOfFirstRelease() {
    var pod = APod.of(first).running(NOW).ready().pulled(PULLED).pod();
    pod.getSpec().setContainers(List.of(before.container()));
    return pod;
  }

  private static AgentStatus status(AnAgent agent) {
    return AgentStatuses.of(agent.observed(), AgentPlan.decide(agent.observed(), NOW), null, NOW);
  }

  private AgentStatus statusOfFirstRelease() {
    before.recorded(first).running(first, 1, 1);
    return status(before.with(status(before)));
  }

  @Test
  void aDigestThatArrivesAfterTheNextChangeIsRecorded() {
    after.running(first, 1, 1).with(statusOfFirstRelease());

    assertThat(status(after).releases()).extracting(Release::image).containsExactly("b", PULLED);
  }

  @Test
  void aPodThatTheDeploymentHasEndedDoesNotBringItsTagBack() {
    before.with(podOfFirstRelease());
    after.running(after.target("b"), 1, 1).with(statusOfFirstRelease());

    assertThat(ImageResolution.forPods(after.observed(), first)).isEqualTo(PULLED);
  }
}
