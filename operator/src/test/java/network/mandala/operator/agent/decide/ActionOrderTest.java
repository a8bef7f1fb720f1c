package network.mandala.operator.agent.decide;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.release.ModelAccess;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import network.mandala.operator.agent.decide.traffic.AgentRoutes;
import network.mandala.operator.agent.decide.workload.AgentVolume;
import network.mandala.operator.testing.Golden;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ActionOrderTest {
  private static final String CHILDREN = "ApplyChildren DeleteHttpRoutes";
  private static final String END = "ForgetTags WakeFrontends Requeue";

  static Stream<Arguments> cases() {
    var rollout = CHILDREN + " Scale WriteStatus ";
    return Stream.of(
        arguments("a first release", agent(""), "RecordRelease " + rollout + END),
        arguments("nothing new", settled(agent("")), rollout + "ForgetTags Requeue"),
        arguments("a suspension", agent("suspend: true"), rollout + END),
        arguments(
            "a first build",
            AnAgent.of(Golden.read("build-node", Agent.class)),
            "IssueBuildGrant ApplyChildren WriteStatus " + END),
        arguments(
            "a first fetch",
            AnAgent.asking("source: {git: {url: u}}"),
            "FetchFromGit ApplyChildren WriteStatus " + END),
        arguments(
            "a database that starts",
            agent("databases: {postgres: {}}"),
            "ApplyChildren WriteStatus " + END),
        arguments(
            "a missing model key",
            agent("models: {}").withAccount("p"),
            "RecordRelease IssueModelKey " + rollout + END),
        arguments("models without a ledger", agent("models: {}"), "RecordRelease " + rollout + END),
        arguments(
            "a changed spec with a model key",
            withKey("models: {}"),
            "RecordRelease LimitModelKey " + rollout + END),
        arguments(
            "nothing new with a model key",
            settled(withKey("models: {}")),
            rollout + "ForgetTags Requeue"),
        arguments(
            "an unused model key", withKey(""), "RecordRelease RevokeModelKey " + rollout + END),
        arguments(
            "a larger volume",
            withVolume("storage: {size: 2Gi}"),
            "GrowClaim RecordRelease " + rollout + "MarkClaimInUse " + END),
        arguments(
            "a removed volume",
            settled(withVolume("")),
            "MarkClaimRemoved " + rollout + "ForgetTags Requeue"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cases")
  void theWritesOfAReconcileComeInThisOrder(String situation, AnAgent agent, String expected) {
    assertThat(names(actions(agent))).as(situation).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "GrowClaim, WriteStatus",
    "RecordRelease, WriteStatus",
    "ApplyChildren, WriteStatus MarkClaimInUse",
    "Scale, WriteStatus MarkClaimInUse"
  })
  void aRejectionSkipsTheChildrenAndStillGetsIntoTheStatus(String rejected, String rest) {
    var actions = actions(withVolume("storage: {size: 2Gi}"));
    var from = actions.stream().dropWhile(it -> !names(List.of(it)).equals(rejected)).toList();

    var later = from.stream().skip(1).filter(it -> !it.isSkippedAfter(from.getFirst())).toList();

    assertThat(names(later)).isEqualTo(rest + " " + END);
  }

  @Test
  void aClaimKeepsItsSizeUnlessItHasGrown() {
    var actions = actions(withVolume("storage: {size: 2Gi}"));
    var apply = only(AgentAction.ApplyChildren.class, actions);
    var grown = only(AgentAction.GrowClaim.class, actions).grown().claim();

    assertThat(new AgentClaim(only(PersistentVolumeClaim.class, apply.with(List.of()))).size())
        .hasToString("1Gi");
    assertThat(new AgentClaim(only(PersistentVolumeClaim.class, apply.with(List.of(grown)))).size())
        .hasToString("2Gi");
  }

  @Test
  void aNewModelKeyReachesItsSecretAndThePodsThatReadIt() {
    var actions = actions(agent("models: {}").withAccount("p"));
    var supplied =
        ModelKeyActions.withKey(only(AgentAction.IssueModelKey.class, actions), 7, "key");

    var children = only(AgentAction.ApplyChildren.class, actions).with(supplied);

    assertThat(only(Secret.class, children).getData()).containsEntry(ModelAccess.KEY, "a2V5");
    assertThat(
            only(Deployment.class, children).getSpec().getTemplate().getMetadata().getAnnotations())
        .containsEntry(ObjectAnnotations.MODEL_KEY, "7");
  }

  @Test
  void anOpenRouteIsClosedAlthoughTheChildrenCannotBeComputed() {
    var route = AgentRoutes.ingress(agent("").observed().traffic());

    var observed = agent("access: private, generatedSecrets: [KEY]").with(route).observed();
    RandomGenerator broken =
        () -> {
          throw new IllegalStateException("no entropy");
        };

    var actions = AgentDecision.of(observed, NOW, broken).actions();

    assertThat(names(actions)).isEqualTo("CloseRoutes Fail WriteStatus " + END);
  }

  @ParameterizedTest
  @CsvSource({
    "'', ForgetTags EndPods MarkClaimRemoved",
    "storage: {}, ForgetTags MarkClaimRemoved",
    "models: {}, ForgetTags EndPods MarkClaimRemoved RevokeModelKey"
  })
  void aDeletedAgentLosesItsChildrenAfterItsClaimsAreMarked(String fields, String first) {
    var observed = withVolume(fields).observed();
    var deletion =
        new AgentDeletion(observed.agent(), observed.settings(), "p", observed.claims(), List.of());

    assertThat(names(deletion.actions(NOW)))
        .isEqualTo(first + " " + CHILDREN + " WakeFrontends DeleteImages");
  }

  static String names(List<AgentAction> actions) {
    return String.join(" ", actions.stream().map(it -> it.getClass().getSimpleName()).toList());
  }

  private static List<AgentAction> actions(AnAgent agent) {
    return AgentDecision.of(agent.observed(), NOW, AnAgent.RANDOM).actions();
  }

  private static <T> T only(Class<T> type, List<?> objects) {
    assertThat(objects).filteredOn(type::isInstance).hasSize(1);
    return type.cast(objects.stream().filter(type::isInstance).findAny().orElseThrow());
  }

  private static AnAgent agent(String fields) {
    return AnAgent.asking("{source: {image: a}, %s}".formatted(fields));
  }

  private static AnAgent settled(AnAgent agent) {
    var target = agent.target("a");
    agent.recorded(target).running(target, 1, 1);
    // One reconcile lists the release, and the next finds it active.
    for (int pass = 0; pass < 2; pass++) {
      var observed = agent.observed();
      agent.with(AgentStatuses.of(observed, AgentPlan.decide(observed, NOW), null, NOW));
    }
    return agent;
  }

  private static AnAgent withKey(String fields) {
    var key = new SecretBuilder().withNewMetadata().withName("hello-models").endMetadata().build();
    return agent(fields).withAccount("p").with(key);
  }

  private static AnAgent withVolume(String fields) {
    var storage = agent("storage: {size: 1Gi}").observed();
    var names = storage.names();
    var claim = AgentVolume.desired(names, names.volume(), storage.spec().storage());
    claim.getMetadata().setUid("uid-of-claim");
    return agent(fields).with(claim);
  }
}
