package network.mandala.operator.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import network.mandala.candidates.RunnerCandidates;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.InferenceJobSpec;
import network.mandala.crds.runner.Load;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.runner.RunnerSpec;
import network.mandala.crds.runner.RunnerStatus;
import network.mandala.inference.RunnerLoad;
import network.mandala.scheduler.job.Cause.Reason;
import network.mandala.scheduler.job.DispatchState;
import network.mandala.scheduler.job.RunnerCandidate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SchedulerMappingTest {

  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // spec of the Runner in project models, of the job in project ada, what is said
        " | | serves",
        "limits: {maxTokens: 100} | maxTokens: 101 | at most 100 tokens",
        "limits: {maxPromptBytes: 4} | | takes prompts of at most 4 bytes, and this one has 5",
        "jobTypes: [EMBEDDING] | | does not support GEN_CHUNK",
        "jobTypes: [EMBEDDING] | jobType: EMBEDDING | serves",
        "pricing: {payment: receipt} | | Lightning receipts",
        "suspend: true | | suspended",
        "resources: {memory: 4Gi} | requirements: {minRamGb: 4} | serves",
        "resources: {memory: 4Gi} | requirements: {minRamGb: 4.5} | less than 4.5 GiB",
        "resources: {gpu: 1} | requirements: {minVramGb: 8} | not known to have 8.0 GiB",
        "'resources: {gpu: 2, gpuMemory: 24Gi}' | requirements: {minVramGb: 48} | serves",
        "resources: {gpu: 1} | requirements: {gpuVendor: amd} | no AMD GPU",
        " | requirements: {gpuVendor: nvidia} | no NVIDIA GPU",
        " | runner: tiny | means another",
      })
  void aRunnerSaysWhichJobsItDoes(String runner, String job, String answer) {
    var candidate = RunnerCandidates.of(runner("models", runner), List.of("models"));
    var requirements = SchedulerMapping.requirements(job(job));

    var said =
        !candidate.matches(requirements)
            ? "means another"
            : candidate.rejection(requirements).isEmpty()
                ? "serves"
                : candidate.rejection(requirements).orElseThrow().message();
    assertThat(said).contains(answer);
    assertThat(candidate.serves(requirements)).isEqualTo(answer.equals("serves"));
  }

  @Test
  void podsOfAnEarlierReleaseTakeJobsWhileTheWantedOneIsNotReady() {
    var runner = runner("models", null);
    var notReady = new ConditionBuilder().withType("Ready").withStatus("False").build();
    runner.setStatus(
        new RunnerStatus(1L, "http://tiny", null, null, 2, 1, null, null, List.of(notReady)));

    assertThat(RunnerCandidates.of(runner, List.of("models")).ready()).isTrue();
  }

  @Test
  void aPrivateRunnerServesOnlyItsProjectAndOnlyWithPods() {
    var requirements = SchedulerMapping.requirements(job(null));
    var elsewhere = "endpoint: 'http://10.0.0.1'";

    assertThat(RunnerCandidates.of(runner("bob", null), List.of("models")).matches(requirements))
        .isFalse();
    assertThat(RunnerCandidates.of(runner("ada", null), List.of("models")).matches(requirements))
        .isTrue();
    assertThat(
            RunnerCandidates.of(runner("ada", elsewhere), List.of("models")).matches(requirements))
        .isFalse();
    assertThat(
            RunnerCandidates.of(runner("models", elsewhere), List.of("models"))
                .matches(requirements))
        .isTrue();
  }

  @Test
  void theReportedLoadReachesTheScheduler() {
    assertThat(loaded(3, "a").load()).isEqualTo(new RunnerLoad(3, 4));
    assertThat(loaded(3, "a").loadAsOf()).isEqualTo("a");
  }

  @ParameterizedTest
  @EnumSource
  void everyReasonOfTheSchedulerIsAConditionReason(Reason reason) {
    assertThat(SchedulerMapping.reason(reason.because(""))).isNotNull();
  }

  /** It costs at most what is set aside for it, rounded up once. */
  @ParameterizedTest
  @CsvSource({
    "'{inputMillisatoshis: 1, outputMillisatoshis: 1}', 1, 1",
    "'{inputMillisatoshis: 100, outputMillisatoshis: 1000}', 23, 12",
    "'{unit: second, inputMillisatoshis: 1500}', 180, 3",
    "'{outputMillisatoshis: 1000, payment: none}', 0, 0",
    "'{}', 0, 0",
  })
  void whatItMayCostIsKnownBefore(String pricing, long max, long cost) {
    var runner = RunnerCandidates.of(runner("models", "pricing: " + pricing), List.of());

    assertThat(runner.rates().maxSatoshis(8, 20, runner.limits().timeout())).isEqualTo(max);
    assertThat(runner.rates().satoshis(12, 10, java.time.Duration.ofMillis(1001))).isEqualTo(cost);
  }

  @Test
  void aJobWithoutARunnerSaysWhy() {
    var requirements = SchedulerMapping.requirements(job("requirements: {minRamGb: 100}"));
    var queued = new DispatchState.Queued(3, null);

    assertThat(PendingReason.explain(queued, requirements, List.of()).reason())
        .isEqualTo(Reason.NO_RUNNER);
    assertThat(
            PendingReason.explain(
                queued,
                requirements,
                List.of(RunnerCandidates.of(runner("models", null), List.of("models")))))
        .isEqualTo(
            Reason.NO_RUNNER.because(
                "Runner mandala-project-models/tiny serves model tiny, but has less than 100.0 GiB"
                    + " of memory."));
    assertThat(
            PendingReason.explain(
                    queued, SchedulerMapping.requirements(job(null)), List.of(loaded(0, "a")))
                .message())
        .isEqualTo("About 3 jobs for model tiny are ahead in the queue.");
  }

  private static RunnerCandidate loaded(int inFlight, String asOf) {
    var runner = runner("models", null);
    runner.setStatus(
        new RunnerStatus(
            1L,
            "http://tiny",
            null,
            new Load(inFlight, 0, 4, asOf),
            1,
            1,
            null,
            null,
            List.of(new ConditionBuilder().withType("Ready").withStatus("True").build())));
    return RunnerCandidates.of(runner, List.of("models"));
  }

  private static Runner runner(String project, String spec) {
    var runner = new Runner();
    runner.setMetadata(
        new ObjectMetaBuilder()
            .withName("tiny")
            .withNamespace("mandala-project-" + project)
            .build());
    runner.setSpec(
        YAML.unmarshal(
            "---\nbackend: mock\nmodel: {id: tiny}\n" + (spec == null ? "" : spec),
            RunnerSpec.class));
    return runner;
  }

  private static InferenceJob job(String spec) {
    var job = new InferenceJob();
    job.setMetadata(
        new ObjectMetaBuilder().withName("job").withNamespace("mandala-project-ada").build());
    job.setSpec(
        YAML.unmarshal(
            "---\nmodel: tiny\ninput: {text: hello}\n" + (spec == null ? "" : spec),
            InferenceJobSpec.class));
    return job;
  }
}
