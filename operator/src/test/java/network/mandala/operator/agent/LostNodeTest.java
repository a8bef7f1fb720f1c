package network.mandala.operator.agent;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.Release;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import network.mandala.operator.build.BuildJob;
import network.mandala.operator.reconcile.Labels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a tenant reads when a node has died under a pod. */
class LostNodeTest {
  private static final String CAUSE = "is on node worker-1, which is unreachable.";

  @ParameterizedTest
  @CsvSource({
    "'ports: [80]', starts on another node",
    "'ports: []', starts on another node",
    "'storage: {size: 1Gi}', waits until the node is back"
  })
  void theStatusNamesTheNodeAndWhatFollows(String spec, String follows) {
    var agent = asking(spec);
    var target = agent.target("a");

    settle(agent.recorded(target).running(target, 0, 1).with(lost(APod.of(target))));

    assertThat(ready(agent).getReason()).isEqualTo("NodeError");
    assertThat(ready(agent).getMessage()).contains(CAUSE, follows);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ports: []", "storage: {size: 1Gi}"})
  void aPushThatWaitsForTheOldPodSaysSoAndDoesNotFail(String spec) {
    var agent = pushedOverAnEvictedPod(spec);

    settle(agent.withDeploymentCondition("Progressing", "False", "ProgressDeadlineExceeded", ""));

    assertThat(ready(agent).getMessage()).contains(CAUSE, "waits until the node is back");
    assertThat(status(agent).releases())
        .extracting(Release::state)
        .containsExactly(ReleaseState.ROLLING_OUT);
  }

  @Test
  void aRollingPushDoesNotWaitForAnEvictedPod() {
    assertThat(ready(pushedOverAnEvictedPod("ports: [80]")).getReason()).isEqualTo("RollingOut");
  }

  @Test
  void aPodThatWaitsForItsLoadBalancerHasNotLostItsNode() {
    var agent = asking("ports: [80]");
    var target = agent.target("a");
    var pod = lost(APod.of(target));
    pod.getStatus().getConditions().getFirst().setReason("ReadinessGatesNotReady");

    settle(agent.recorded(target).running(target, 0, 1).with(pod));

    assertThat(ready(agent).getReason()).isEqualTo("RollingOut");
  }

  @Test
  void aDatabaseNamesItsNode() {
    var agent = asking("databases: {redis: {}}");
    var pod = evicted(lost(APod.ofBuild()));
    pod.getMetadata().setName("hello-redis-0");
    pod.getMetadata().getLabels().put(LabelKeys.COMPONENT, Labels.COMPONENT_DATABASE);
    pod.getMetadata().getLabels().put(LabelKeys.DATABASE, "redis");

    assertThat(ready(agent.with(pod)).getMessage()).contains(CAUSE, "Redis waits");
  }

  @Test
  void aBuildNamesItsNode() {
    var agent =
        AnAgent.asking(
            "{runtime: node, source: {artifact: 'demo/hello/source@sha256:%s'}}"
                .formatted("a".repeat(64)));
    var input = ((BuildStep.Underway) AgentPlan.decide(agent.observed(), NOW).build()).input();
    var job = BuildJob.desired(input, AnAgent.SETTINGS.build());
    job.getMetadata().setCreationTimestamp(NOW.toString());
    job.setStatus(new JobStatusBuilder().withTerminating(1).build());
    var pod = evicted(APod.ofBuild().pod());
    pod.getMetadata().setName(input.jobName() + "-x7k2p");

    assertThat(ready(agent.with(job).with(pod)).getMessage()).contains(CAUSE, "The build waits");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 node(s) had untolerated taint {node.kubernetes.io/unreachable: }, 2 node(s) had volume node affinity conflict | StorageUnavailable
          3 node(s) didn't match PersistentVolume's node affinity | StorageUnavailable
          1 Insufficient cpu, 2 node(s) didn't match PersistentVolume's node affinity | Unschedulable
          """)
  void aVolumeOnAnAbsentNodeIsNoLackOfRoom(String why, String reason) {
    var agent = asking("storage: {size: 1Gi}");
    var target = agent.target("a");
    var pod = APod.of(target).unschedulable("0/3 nodes are available: " + why + ".").pod();

    settle(agent.recorded(target).running(target, 0, 1).with(pod));

    assertThat(ready(agent).getReason()).isEqualTo(reason);
  }

  private static AnAgent pushedOverAnEvictedPod(String spec) {
    var agent = asking(spec);
    var target = agent.target("a");
    var old = evicted(lost(APod.of(agent.target("older"))));
    return settle(agent.recorded(target).running(target, 0, 1).with(old));
  }

  private static AnAgent asking(String spec) {
    return AnAgent.asking("{source: {image: a}, %s}".formatted(spec));
  }

  /** As the node controller leaves it: all that the kubelet has said stays, but for Ready. */
  private static Pod lost(APod running) {
    return running
        .running(NOW.minusSeconds(3600))
        .ready()
        .pod()
        .edit()
        .editSpec()
        .withNodeName("worker-1")
        .endSpec()
        .editStatus()
        .withPhase("Running")
        .addToConditions(
            new PodConditionBuilder().withType("Ready").withStatus("False").build(),
            new PodConditionBuilder().withType("ContainersReady").withStatus("True").build())
        .endStatus()
        .build();
  }

  private static Pod evicted(Pod pod) {
    pod.getSpec().setNodeName("worker-1");
    pod.getMetadata().setDeletionTimestamp(NOW.minusSeconds(60).toString());
    pod.getStatus()
        .getConditions()
        .add(
            new PodConditionBuilder()
                .withType("DisruptionTarget")
                .withStatus("True")
                .withReason("DeletionByTaintManager")
                .build());
    return pod;
  }

  private static AnAgent settle(AnAgent agent) {
    return agent.with(status(agent));
  }

  private static Condition ready(AnAgent agent) {
    return StatusConditions.find(status(agent).conditions(), "Ready").orElseThrow();
  }

  private static AgentStatus status(AnAgent agent) {
    var observed = agent.observed();
    return AgentStatuses.of(observed, AgentPlan.decide(observed, NOW), null, NOW);
  }
}
