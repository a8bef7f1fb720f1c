package network.mandala.operator.agent.decide.plan;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.operator.agent.ARun;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import network.mandala.operator.build.BuildInput;
import network.mandala.operator.build.BuildJob;
import network.mandala.operator.build.BuildLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failed build tells its reader to ask the provider for a higher limit, so that has to help. */
class RaisedBuildLimitsTest {
  private static final String SPEC =
      "{runtime: node, source: {artifact: 'demo/hello/source@sha256:%s'}}"
          .formatted("a".repeat(64));

  private AnAgent agent = AnAgent.asking(SPEC).buildingWithin(raising("nothing"));

  private static final List<String> LIMITS =
      List.of(
          "timeout",
          "memory",
          "diskBytes",
          "maxSourceBytes",
          "maxSourceFiles",
          "dockerfile.diskBytes",
          "dockerfile.processes",
          "dockerfile.atOnce");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          BuildFailed    | Ask the provider to raise build.timeout.              | timeout
          BuildFailed    | Ask the provider to raise build.memory.               | memory
          BuildFailed    | Ask the provider to raise build.diskBytes.            | diskBytes
          BuildFailed    | Ask the provider to raise build.dockerfile.diskBytes. | dockerfile.diskBytes
          BuildFailed    | Ask the provider to raise build.dockerfile.processes. | dockerfile.processes
          SourceTooLarge | The source is too large.                              | maxSourceBytes maxSourceFiles
          BuildFailed    | Syntax error.                                         | none
          """)
  void aFailedBuildStartsAgainOnlyWhenTheLimitThatItMetIsRaised(
      String reason, String message, String met) {
    reconcile();
    var withoutItsJob = AnAgent.asking(SPEC).with(fail(reason, message));

    for (var failed : List.of(agent, withoutItsJob)) {
      for (var limit : LIMITS) {
        assertThat(step(failed.buildingWithin(raising(limit))))
            .as(limit)
            .isInstanceOf(
                List.of(met.split(" ", -1)).contains(limit)
                    ? BuildStep.Again.class
                    : BuildStep.Stopped.class);
      }
    }
  }

  @Test
  void aLowerLimitRepeatsNothing() {
    agent.buildingWithin(raising("memory"));
    reconcile();
    fail("BuildFailed", "Ask the provider to raise build.memory.");

    assertThat(step(agent.buildingWithin(raising("nothing"))))
        .isInstanceOf(BuildStep.Stopped.class);
  }

  @Test
  void aBuildThatMeetsTheHigherLimitTooIsNotRepeated() {
    reconcile();
    var failed = fail("BuildFailed", "Ask the provider to raise build.memory.");
    agent = AnAgent.asking(SPEC).with(failed).buildingWithin(raising("memory"));
    reconcile();
    reconcile();

    fail("BuildFailed", "Ask the provider to raise build.memory.");

    assertThat(step(agent)).isInstanceOf(BuildStep.Stopped.class);
  }

  @Test
  void aLimitThatIsRaisedWhileTheBuildRunsCountsWhenItFails() {
    reconcile();
    startJob();
    agent.buildingWithin(raising("memory"));
    reconcile();

    agent.with(failedPod("BuildFailed", "Ask the provider to raise build.memory."));

    assertThat(step(agent)).isInstanceOf(BuildStep.Again.class);
  }

  @Test
  void noLimitChangesTheKeyOfJobsImagesAndTemplates() {
    var before = input().key();

    for (var limit : LIMITS) {
      agent.buildingWithin(raising(limit));
      assertThat(input().key()).as(limit).isEqualTo(before);
    }
  }

  private AgentStatus fail(String reason, String message) {
    startJob();
    agent.with(failedPod(reason, message));
    return reconcile();
  }

  private void startJob() {
    var job = BuildJob.desired(input(), raising("nothing"));
    job.getMetadata().setUid("uid-of-job");
    job.getMetadata().setCreationTimestamp(NOW.toString());
    agent.with(job);
  }

  private Pod failedPod(String reason, String message) {
    var result = "{\"reason\": \"%s\", \"message\": \"%s\"}".formatted(reason, message);
    var pod = ARun.pod(agent.target("a"), 2, result);
    pod.getMetadata()
        .setOwnerReferences(List.of(new OwnerReferenceBuilder().withUid("uid-of-job").build()));
    return pod;
  }

  private AgentStatus reconcile() {
    var observed = agent.observed();
    var status = AgentStatuses.of(observed, AgentPlan.decide(observed, NOW), null, NOW);
    agent.with(status);
    return status;
  }

  private BuildInput input() {
    return ((BuildStep.Underway) step(agent)).input();
  }

  private static BuildStep step(AnAgent agent) {
    return AgentPlan.decide(agent.observed(), NOW).build();
  }

  /** Doubles the chart value of this name below {@code build}. */
  private static BuildLimits raising(String limit) {
    ToIntFunction<String> times = name -> name.equals(limit) ? 2 : 1;
    return new BuildLimits(
        Duration.ofMinutes(10L * times.applyAsInt("timeout")),
        "1",
        times.applyAsInt("memory") + "Gi",
        (2L << 30) * times.applyAsInt("diskBytes"),
        (256L << 20) * times.applyAsInt("maxSourceBytes"),
        20_000 * times.applyAsInt("maxSourceFiles"),
        0,
        "",
        Map.of(),
        false,
        false,
        new BuildLimits.Dockerfiles(
            true,
            times.applyAsInt("dockerfile.atOnce"),
            1,
            (10L << 30) * times.applyAsInt("dockerfile.diskBytes"),
            1024 * times.applyAsInt("dockerfile.processes")));
  }
}
