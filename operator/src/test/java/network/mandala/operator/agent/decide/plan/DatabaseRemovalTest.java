package network.mandala.operator.agent.decide.plan;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.security.SecureRandom;
import java.util.List;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.database.AgentDatabases;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import network.mandala.operator.database.DatabaseEngine;
import network.mandala.operator.database.DatabaseInput;
import network.mandala.operator.database.DatabaseObjects;
import network.mandala.operator.reconcile.Labels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each agent has the server and the claim of a Redis that has left its spec. */
class DatabaseRemovalTest {
  @ParameterizedTest(name = "with {0} pods")
  @ValueSource(ints = {1, 0})
  void aDatabaseIsRemovedWhetherItsAgentIsAwakeOrAsleep(int pods) {
    assertThat(engines(withActiveRelease(pods))).isEmpty();
  }

  @Test
  void aDatabaseStaysUntilTheReleaseOfASleepingAgentHasRun() {
    var agent = withRemovedRedis();
    var target = agent.target("a");
    agent.recorded(target).running(target, 0, 0);

    assertThat(engines(agent)).containsExactly(DatabaseEngine.REDIS);
  }

  /** A drain deletes the pod of an attempt, so only the Job's count says that one has run. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      restore | 0 | {phase: Running} | true
      backup  | 1 | {phase: Running} | true
      restore | 0 | {phase: Pending, conditions: [{type: PodScheduled, status: "False"}]} | false
      restore | 1 | {phase: Pending, conditions: [{type: PodScheduled, status: "False"}]} | true
      backup  | 1 | {phase: Pending, conditions: [{type: PodScheduled, status: "False"}]} | false
      """)
  void aDatabaseStaysForARunningTaskAndForTheRetryOfARestore(
      String task, int failedAttempts, String podStatus, boolean stays) {
    var job =
        Serialization.unmarshal(
            """
            metadata: {name: hello-redis-%s-1, uid: task, labels: {%s: %s, %s: redis}}
            spec: {template: {spec: {containers: []}}}
            status: {failed: %d}
            """
                .formatted(
                    task,
                    LabelKeys.COMPONENT,
                    Labels.COMPONENT_DATABASE_JOB,
                    LabelKeys.DATABASE,
                    failedAttempts),
            Job.class);
    var pod =
        Serialization.unmarshal(
            "metadata: {name: attempt, ownerReferences: [{uid: task}]}\nstatus: " + podStatus,
            Pod.class);

    var agent = withActiveRelease(1).with(job).with(pod);

    assertThat(engines(agent).contains(DatabaseEngine.REDIS)).isEqualTo(stays);
  }

  private static AnAgent withActiveRelease(int pods) {
    var agent = withRemovedRedis();
    var target = agent.target("a");
    agent.recorded(target).running(target, 1, 1);
    // The release is recorded in one pass, and active in the next.
    agent.with(AgentStatuses.of(agent.observed(), plan(agent), null, NOW));
    agent.with(AgentStatuses.of(agent.observed(), plan(agent), null, NOW));
    return agent.running(target, pods, pods);
  }

  private static AnAgent withRemovedRedis() {
    var agent =
        AnAgent.asking("{source: {image: a}, scaling: {sleep: {afterIdleSeconds: 600}}}")
            .behindTheActivator()
            .askedFor(NOW.minusSeconds(9999));
    var before = AnAgent.asking("{source: {image: a}, databases: {redis: {}}}").observed();
    var redis = AgentDatabases.named(before.databases(), false).getFirst();
    for (var object : DatabaseObjects.desired(redis, new SecureRandom())) {
      if (object instanceof StatefulSet server) {
        agent.with(server);
      } else if (object instanceof PersistentVolumeClaim claim) {
        agent.with(claim);
      }
    }
    return agent;
  }

  private static List<DatabaseEngine> engines(AnAgent agent) {
    return plan(agent).databases(agent.observed()).stream().map(DatabaseInput::engine).toList();
  }

  private static AgentPlan plan(AnAgent agent) {
    return AgentPlan.decide(agent.observed(), NOW);
  }
}
