package network.mandala.operator.jobpod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import network.mandala.crds.job.InferenceJobReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramStateTest {

  private static final KubernetesSerialization YAML = new KubernetesSerialization();
  private static final String READY = "{name: output, ready: true, state: {running: {}}}";
  private static final Job JOB = job("{template: {spec: {containers: []}}}", "{}");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {waiting: {reason: ContainerCreating}}                                | STARTING               | Pulling the image
          {waiting: {reason: ImagePullBackOff, message: "no such image"}}       | IMAGE_CANNOT_BE_PULLED | no such image.
          {waiting: {reason: CreateContainerConfigError, message: "runs as root"}} | PROGRAM_FAILED      | numeric USER
          {waiting: {reason: ErrImagePull, message: "pull QPS exceeded"}}       | STARTING               | It retries automatically
          {waiting: {reason: ErrImagePull, message: '"registry/a": failed to fetch anonymous token'}} | STARTING | It retries automatically
          """)
  void aProgramThatDoesNotBeginSaysWhy(String state, InferenceJobReason reason, String words) {
    assertThat(ProgramState.of(JOB, List.of(pod(state, READY)), List.of(), "registry"))
        .isInstanceOfSatisfying(
            ProgramState.Starting.class,
            starting -> {
              assertThat(starting.reason()).isEqualTo(reason);
              assertThat(starting.message()).contains(words);
            });
  }

  @Test
  void aContainerThatItsNodeLostFailsTheJobWithoutBlamingTheProgram() {
    var lost = pod("{terminated: {exitCode: 255, reason: Unknown}}", READY);

    assertThat(ProgramState.of(JOB, List.of(lost), List.of(), "registry"))
        .isInstanceOfSatisfying(
            ProgramState.Failed.class,
            failed -> assertThat(failed.reason()).isEqualTo(InferenceJobReason.RUNNER_FAILED));
  }

  @Test
  void aProgramThatHasEndedWellIsReadWhenItsAnswerIsHandedOut() {
    var end =
        "{terminated: {exitCode: 0, startedAt: '2026-01-01T00:00:00Z', finishedAt:"
            + " '2026-01-01T00:00:09Z'}}";
    var from = Instant.parse("2026-01-01T00:00:00Z");

    assertThat(ProgramState.of(JOB, List.of(pod(end, READY)), List.of(), "registry"))
        .isEqualTo(new ProgramState.Ended("sum-1", "10.0.0.7", from, from.plusSeconds(9)));
    assertThat(
            ProgramState.of(
                JOB, List.of(pod(end, "{name: output, ready: false}")), List.of(), "registry"))
        .isEqualTo(new ProgramState.Running("sum-1", from));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {terminated: {exitCode: 3, message: "no such word"}}  | exit code 3. Its last lines were: no such word
          {terminated: {exitCode: 1}}                           | exit code 1. It wrote nothing to its log.
          {terminated: {exitCode: 137, reason: OOMKilled}}      | more memory than spec.program.resources.memoryLimit
          """)
  void aProgramThatFailedIsNotTriedAgain(String state, String words) {
    assertThat(ProgramState.of(JOB, List.of(pod(state, READY)), List.of(), "registry"))
        .isInstanceOfSatisfying(
            ProgramState.Failed.class,
            failed -> {
              assertThat(failed.reason()).isEqualTo(InferenceJobReason.PROGRAM_FAILED);
              assertThat(failed.message().replace('\n', ' ')).contains(words);
            });
  }

  @Test
  void aPodThatIsLostIsReplacedByTheClusterUntilItGivesUp() {
    var lost = pod("{}", READY);
    lost.getStatus().setPhase("Failed");

    assertThat(ProgramState.of(JOB, List.of(lost), List.of(), "registry"))
        .isInstanceOf(ProgramState.Starting.class);
    assertThat(
            ProgramState.of(
                job("{}", "{conditions: [{type: Failed, status: 'True'}]}"),
                List.of(lost),
                List.of(),
                "registry"))
        .isInstanceOf(ProgramState.Failed.class);
  }

  @Test
  void aPodWithoutANodeSaysWhatTheSchedulerSays() {
    var pod =
        YAML.unmarshal(
            """
            ---
            metadata: {name: sum-1, creationTimestamp: '2026-01-01T00:00:00Z'}
            status: {conditions: [{type: PodScheduled, status: 'False', message: 0/1 nodes have a GPU}]}
            """,
            Pod.class);

    assertThat(ProgramState.of(JOB, List.of(pod), List.of(), "registry"))
        .isEqualTo(
            new ProgramState.Starting(
                InferenceJobReason.UNSCHEDULABLE,
                "The pod cannot be scheduled: 0/1 nodes have a GPU. It starts when a node has capacity."));
  }

  @Test
  void aPodThatTheQuotaHasNoRoomForIsExplained() {
    var quota =
        YAML.unmarshal(
            """
            ---
            metadata: {name: mandala, namespace: mandala-project-demo}
            status: {hard: {requests.cpu: '4'}, used: {requests.cpu: '3'}}
            """,
            ResourceQuota.class);
    var job =
        job(
            "{template: {spec: {containers: [{name: program, resources: {requests: {cpu:"
                + " '2'}}}]}}}",
            "{}");

    assertThat(ProgramState.of(job, List.of(), List.of(quota), "registry"))
        .isInstanceOfSatisfying(
            ProgramState.Starting.class,
            starting -> {
              assertThat(starting.reason()).isEqualTo(InferenceJobReason.QUOTA_EXCEEDED);
              assertThat(starting.message()).contains("3 of 4 cpu", "2 more");
            });
  }

  @Test
  void aJobThatKueueHoldsBackSaysSo() {
    assertThat(ProgramState.of(job("{suspend: true}", "{}"), List.of(), List.of(), "registry"))
        .isInstanceOfSatisfying(
            ProgramState.Starting.class,
            starting ->
                assertThat(starting.message()).startsWith("Kueue has not admitted the job"));
  }

  private static Job job(String spec, String status) {
    return YAML.unmarshal(
        "---\n{metadata: {name: sum-program, namespace: mandala-project-demo}, spec: %s, status: %s}"
            .formatted(spec, status),
        Job.class);
  }

  private static Pod pod(String state, String output) {
    return YAML.unmarshal(
        """
        ---
        metadata: {name: sum-1, creationTimestamp: '2026-01-01T00:00:00Z'}
        status:
          phase: Running
          podIP: 10.0.0.7
          containerStatuses: [%s, {name: program, ready: false, state: %s}]
        """
            .formatted(output, state),
        Pod.class);
  }
}
