package network.mandala.operator.agent.decide.plan;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import java.time.Instant;
import java.util.List;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.operator.agent.ARun;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.build.Builds;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import network.mandala.operator.build.BuildJob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The status remembers why a build failed when its pod or its Job is gone. */
class RecordedBuildFailureTest {
  private static final String SPEC =
      "{runtime: node, source: {artifact: 'demo/hello/source@sha256:%s'}}"
          .formatted("a".repeat(64));
  private static final Instant TIME_TO_RETRY = NOW.plus(Builds.RETRY);

  private final Job job = failedJob();

  @Test
  void badSourceKeepsItsErrorAndIsNotBuiltAgainWhenItsPodIsDeleted() {
    var withoutItsPod = AnAgent.asking(SPEC).with(failure(AgentReason.BUILD_FAILED)).with(job);

    assertThat(step(withoutItsPod, TIME_TO_RETRY))
        .isInstanceOfSatisfying(
            BuildStep.Stopped.class,
            stopped -> {
              assertThat(stopped.why().reason()).isEqualTo(AgentReason.BUILD_FAILED);
              assertThat(stopped.why().message()).isEqualTo("It failed.");
            });
  }

  @Test
  void anEarlierAttemptDoesNotExplainABuildWhoseLastPodIsDeleted() {
    var agent = AnAgent.asking(SPEC).with(failure(AgentReason.BUILD_FAILED));
    job.getStatus().setFailed(2);

    agent.with(job).with(failedPod(AgentReason.REGISTRY_UNAVAILABLE));

    assertThat(step(agent, TIME_TO_RETRY)).isInstanceOf(BuildStep.Stopped.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"REGISTRY_UNAVAILABLE", "NODE_ERROR", "RUNTIME_UNSUPPORTED"})
  void aFailureOfTheProviderIsRetriedWithoutItsPodAndWithoutItsJob(AgentReason reason) {
    var withoutItsJob = AnAgent.asking(SPEC).with(failure(reason));
    var withoutItsPod = AnAgent.asking(SPEC).with(failure(reason)).with(job);

    assertThat(step(withoutItsJob, NOW)).isInstanceOf(BuildStep.Stopped.class);
    assertThat(step(withoutItsJob, TIME_TO_RETRY)).isInstanceOf(BuildStep.Again.class);
    assertThat(step(withoutItsPod, TIME_TO_RETRY)).isInstanceOf(BuildStep.Again.class);
  }

  private AgentStatus failure(AgentReason reason) {
    var observed = AnAgent.asking(SPEC).with(job).with(failedPod(reason)).observed();
    return AgentStatuses.of(observed, AgentPlan.decide(observed, NOW), null, NOW);
  }

  private static Pod failedPod(AgentReason reason) {
    var result = "{\"reason\": \"%s\", \"message\": \"It failed.\"}".formatted(reason.word());
    var pod = ARun.pod(AnAgent.asking(SPEC).target("a"), 2, result);
    pod.getMetadata()
        .setOwnerReferences(List.of(new OwnerReferenceBuilder().withUid("uid-of-job").build()));
    return pod;
  }

  private static Job failedJob() {
    var agent = AnAgent.asking(SPEC);
    var input = ((BuildStep.Underway) step(agent, NOW)).input();
    var job = BuildJob.desired(input, agent.observed().settings().build());
    job.getMetadata().setUid("uid-of-job");
    job.getMetadata().setCreationTimestamp(NOW.toString());
    job.setStatus(
        new JobStatusBuilder()
            .addNewCondition()
            .withType("Failed")
            .withStatus("True")
            .endCondition()
            .build());
    return job;
  }

  private static BuildStep step(AnAgent agent, Instant now) {
    return AgentPlan.decide(agent.observed(), now).build();
  }
}
