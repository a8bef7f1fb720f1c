package network.mandala.operator.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.database.DatabaseEngine;
import network.mandala.operator.reconcile.Labels;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseWorkTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {phase: Running} | true
      {phase: Pending} | true
      {phase: Failed}  | true
      {phase: Pending, conditions: [{type: PodScheduled, status: "False"}]} | false
      """)
  void aRemovalWaitsForARetryUnlessItCannotStart(String retry, boolean waits) {
    var job =
        Serialization.unmarshal(
            """
            metadata: {name: hello-redis-restore-1, uid: restore, labels: {%s: %s, %s: redis}}
            spec: {template: {spec: {containers: []}}}
            status: {failed: 1}
            """
                .formatted(Labels.COMPONENT, Labels.COMPONENT_DATABASE_JOB, Labels.DATABASE),
            Job.class);
    var agent =
        AnAgent.asking("source: {image: program}")
            .with(job)
            .with(pod("{phase: Failed}"))
            .with(pod(retry));

    assertThat(new DatabaseWork(agent.observed(), DatabaseEngine.REDIS).delaysRemoval())
        .isEqualTo(waits);
  }

  private static Pod pod(String status) {
    return Serialization.unmarshal(
        "metadata: {name: attempt, ownerReferences: [{uid: restore}]}\nstatus: " + status,
        Pod.class);
  }
}
