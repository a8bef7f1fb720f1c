package network.mandala.operator.agent.decide;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.GitStatus;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.git.FetchHold;
import network.mandala.operator.agent.decide.git.GitFetch;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import network.mandala.operator.agent.decide.traffic.AgentRoutes;
import network.mandala.operator.reconcile.Hashes;
import org.junit.jupiter.api.Test;

class AgentDecisionTest {
  private static final String WITH_PREVIEWS =
      "{source: {git: {url: 'https://git.test/a', previews: All}}, suspend: %s}";

  @Test
  void anOpenRouteOfAPrivateAgentIsClosedBeforeAnythingElse() {
    var route = AgentRoutes.ingress(AnAgent.asking("source: {image: a}").observed().traffic());
    var agent = AnAgent.asking("{source: {image: a}, access: private}").with(route);

    assertThat(AgentDecision.of(agent.observed(), NOW, AnAgent.RANDOM))
        .first()
        .isEqualTo(new AgentAction.CloseRoutes(List.of(), List.of(route)));
  }

  @Test
  void anAgentWithAnUnknownFieldIsOnlyEverStopped() {
    assertThat(AgentDecision.of(withPullRequest(false).observed(), NOW, AnAgent.RANDOM))
        .hasAtLeastOneElementOfType(AgentAction.ChangeAgents.class);

    var running = withPullRequest(false).withAnUnknownField().observed();
    var suspended = withPullRequest(true).withAnUnknownField().observed();

    assertThat(AgentPlan.decide(running, NOW)).isInstanceOf(AgentPlan.Leave.class);
    assertThat(AgentPlan.decide(suspended, NOW)).isInstanceOf(AgentPlan.Suspend.class);
    assertThat(ActionOrderTest.names(AgentDecision.of(running, NOW, AnAgent.RANDOM)))
        .isEqualTo("ApplyChildren WriteStatus Requeue");
    assertThat(AgentDecision.of(running, NOW, AnAgent.RANDOM))
        .contains(new AgentAction.ApplyChildren(List.of(), Set.of()));
    assertThat(ActionOrderTest.names(AgentDecision.of(suspended, NOW, AnAgent.RANDOM)))
        .isEqualTo("ApplyChildren DeleteHttpRoutes Scale WriteStatus Requeue");
  }

  @Test
  void aGitAgentWithoutItsPlanKeepsItsChildrenWhileItIsFetched() {
    var observed = replaced("access: public").observed();

    var plan = AgentPlan.decide(observed, NOW);

    assertThat(plan).isInstanceOf(AgentPlan.Leave.class);
    assertThat(AgentStatuses.of(observed, plan, null, NOW).conditions())
        .extracting(condition -> condition.getType() + " " + condition.getReason())
        .containsExactly("Ready Fetching", "Fetched Fetching");
  }

  @Test
  void neitherAFailedFetchNorAFirstOneHoldsAnAgent() {
    var first = AnAgent.asking("{source: {git: {url: u}}, access: public}").observed();
    var request = Hashes.hex(GitFetch.due(first.git(), NOW).orElseThrow().request().toString(), 16);
    var failed = new GitStatus(request, NOW.toString(), "No such branch.", null, null);

    assertThat(
            FetchHold.applies(
                withRelease("access: public", Map.of("git", failed)).observed().git()))
        .isFalse();
    assertThat(FetchHold.applies(withRelease("access: public", Map.of()).observed().git()))
        .isFalse();
  }

  @Test
  void aGitAgentWithoutItsPlanStillStopsAndCloses() {
    var route = AgentRoutes.ingress(replaced("access: public").observed().traffic());

    assertThat(AgentPlan.decide(replaced("suspend: true").observed(), NOW))
        .isInstanceOf(AgentPlan.Suspend.class);
    assertThat(
            AgentDecision.of(
                replaced("access: private").with(route).observed(), NOW, AnAgent.RANDOM))
        .contains(new AgentAction.CloseRoutes(List.of(), List.of(route)));
  }

  private static AnAgent replaced(String fields) {
    return withRelease(
        fields,
        Map.of("git", new GitStatus("earlier", NOW.toString(), "No such branch.", null, null)));
  }

  private static AnAgent withRelease(String fields, Map<String, Object> rest) {
    var status = new HashMap<>(rest);
    status.put("releases", List.of(Map.of("id", "r1", "state", ReleaseState.ACTIVE)));
    return AnAgent.asking("{source: {git: {url: u}}, %s}".formatted(fields))
        .with(Json.PLAIN.convertValue(status, AgentStatus.class));
  }

  private static AnAgent withPullRequest(boolean suspended) {
    return AnAgent.asking(WITH_PREVIEWS.formatted(suspended))
        .annotated(ResourceAnnotations.PULL_REQUEST_PREFIX + 7, "branch refs/pull/7/head " + NOW);
  }
}
