package network.mandala.operator.agent;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.operator.agent.decide.AgentDecision;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationMembersTest {
  @ParameterizedTest
  @CsvSource({
    "v1 shop hello, ada, true",
    "'', '', true",
    "v2 hello, ada, false",
    "'', ada, false",
    "v1 shop shop-api, '', false"
  })
  void anAgentStaysOwnedOnlyWhileItIsAService(String version, String pusher, boolean isService) {
    var agent = hello("1", version, "");
    if (!pusher.isEmpty()) {
      agent.annotated(ResourceAnnotations.PUSHED_BY, pusher);
    }
    var observed = agent.beside(shop("v1 shop hello", null)).observed();
    var owner =
        new OwnerReferenceBuilder()
            .withKind("Agent")
            .withName("shop")
            .withUid("uid-of-shop")
            .build();
    observed.agent().getMetadata().setOwnerReferences(List.of(owner));

    assertThat(observed.main().isPresent()).isEqualTo(isService);
    assertThat(AgentDecision.of(observed, NOW, AnAgent.RANDOM).toString().contains("Disown"))
        .isEqualTo(!isService);
  }

  @Test
  void aCopyOfAMainAgentIsNotItsService() {
    var copy = hello("1", "v1 shop shop-api", "").beside(shop("v1 shop shop-api", null));

    assertThat(copy.observed().main()).isEmpty();
    assertThat(plan(copy)).isInstanceOf(AgentPlan.Run.class);
  }

  @Test
  void aVersionThatHasArrivedWholeWaitsForNoDeletedAgent() {
    var version = "v1 hello shop";
    var whole = status(hello("1", version, "suspend: true").beside(shop(version, null)));
    var partial = status(hello("1", version, "suspend: true"));

    assertThat(plan(hello("1", version, "").with(partial))).isInstanceOf(AgentPlan.Await.class);
    assertThat(plan(hello("1", version, "").with(whole))).isInstanceOf(AgentPlan.Run.class);
  }

  @ParameterizedTest
  @CsvSource({
    "v3, v2, 2, '', true",
    "v3, v3, 3, 'dependsOn: [shop]', true",
    "v3, v3, 2, 'dependsOn: [shop]', true",
    "v3, v3, 3, '', false",
    "v2, v2, 2, '', false"
  })
  void aServiceThatARollbackStoppedWaitsForItsNewRelease(
      String ofMain, String own, String digest, String more, boolean isStopped) {
    var added = hello("2", "v2 shop hello", "").beside(shop("v2 shop hello", null));
    var release = plan(added).target();
    added.recorded(release).running(release, 1, 1).with(status(added));
    added.with(status(added)).beside(shop("v2 shop hello", "m1"));
    assertThat(plan(added)).isInstanceOf(AgentPlan.Suspend.class);

    var pushed =
        hello(digest, own + " shop hello", more)
            .recorded(release)
            .with(status(added))
            .beside(shop(ofMain + " shop hello", null));

    assertThat(plan(pushed).runsNoPods()).isEqualTo(isStopped);
    assertThat(plan(pushed.with(status(pushed))).runsNoPods()).isEqualTo(isStopped);
  }

  private static AnAgent hello(String digest, String version, String more) {
    return AnAgent.asking("source: {image: 'a@sha256:%s'}\n%s".formatted(digest.repeat(64), more))
        .annotated(ResourceAnnotations.APPLICATION_VERSION, version);
  }

  private static Agent shop(String version, String pin) {
    return Serialization.unmarshal(
        """
        metadata: {name: shop, uid: uid-of-shop, generation: 1, annotations: {%s: %s}}
        spec: {source: {image: a}, release: %s}
        status:
          release: m1
          versions: [{id: v2, release: m2, services: [hello]}, {id: v1, release: m1}]
        """
            .formatted(ResourceAnnotations.APPLICATION_VERSION, version, pin),
        Agent.class);
  }

  private static AgentPlan plan(AnAgent agent) {
    return AgentPlan.decide(agent.observed(), NOW);
  }

  private static AgentStatus status(AnAgent agent) {
    return AgentStatuses.of(agent.observed(), plan(agent), null, NOW);
  }
}
