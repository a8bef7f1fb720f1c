package network.mandala.operator.agent.decide.release;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.Release;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.http.Json;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import org.junit.jupiter.api.Test;

/** An agent whose release was recorded in another registry, and then restored into this one. */
class ReleaseIdsTest {
  private static final String REPOSITORY = AnAgent.SETTINGS.registryHost() + "/demo/shop";
  private static final String DIGEST = "@sha256:" + "a".repeat(64);
  private static final String OLD_ID = "r0123abcd";

  @Test
  void itsReleaseKeepsItsIdAndItsCommandDoesNotRunAgain() {
    var agent =
        AnAgent.asking(
            "{source: {image: '%s'}, releaseCommand: migrate}".formatted(REPOSITORY + DIGEST));

    var plan = restoredPlan(agent, agent.target(REPOSITORY + DIGEST).content());

    assertThat(plan.build()).isEqualTo(new BuildStep.None());
    assertThat(plan.target().id()).isEqualTo(OLD_ID);
    assertThat(plan.releases()).extracting(Release::id).containsExactly(OLD_ID);
  }

  @Test
  void itsTagsAreNotResolvedAgain() {
    var spec = "{source: {image: '%1$s:v1%2$s'}, frontend: {image: '%1$s:site%2$s'}}";
    var resolved = AnAgent.asking(spec.formatted(REPOSITORY, DIGEST));

    var plan =
        restoredPlan(
            AnAgent.asking(spec.formatted(REPOSITORY, "")),
            resolved.target(REPOSITORY + ":v1" + DIGEST).content());

    assertThat(plan.build()).isEqualTo(new BuildStep.None());
    assertThat(plan.target().id()).isEqualTo(OLD_ID);
  }

  private static AgentPlan.Run restoredPlan(AnAgent agent, ReleaseContent content) {
    var moved = new Target(OLD_ID, content, "", "");
    var releases =
        Releases.withState(
            Releases.record(List.of(), moved, NOW, null, null), OLD_ID, ReleaseState.ACTIVE);
    var status = Json.PLAIN.convertValue(Map.of("releases", releases), AgentStatus.class);
    return (AgentPlan.Run) AgentPlan.decide(agent.with(status).recorded(moved).observed(), NOW);
  }
}
