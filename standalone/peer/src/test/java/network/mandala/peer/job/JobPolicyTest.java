package network.mandala.peer.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import network.mandala.inference.client.RunnerApiKey;
import network.mandala.network.job.Capacity;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Requirements;
import network.mandala.peer.load.LoadDecision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobPolicyTest {
  private static final JobPolicy POLICY = SomeJobs.policy(JobPolicy.Order.ARRIVAL);
  private static final ServedModel TINY =
      new ServedModel("tiny", 256, URI.create("http://127.0.0.1:1"), RunnerApiKey.NONE, List.of());

  @Test
  void theLastPlaceInTheQueueIsGivenAtTheExactPrice() throws JobRefused {
    var peer = new JobPolicy.Observed(TINY, false, 4, 3, SomeJobs.IDLE);

    assertThat(POLICY.decide(SomeJobs.request("a1"), peer)).isEqualTo(new LoadDecision.Accept());
    assertThat(POLICY.maxSatoshis(SomeJobs.request("a1"))).isEqualTo(15);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # model | satoshis | bytes | tokens | GPU GB | GB | reason | message
          ''    | 15 |    8 |  10 | 0 |   0 | INVALID_JOB          | Model name cannot be empty
          other | 15 |    8 |  10 | 0 |   0 | UNKNOWN_MODEL        | only the model tiny
          tiny  | 15 |    8 |   0 | 0 |   0 | INVALID_JOB          | at least one token
          tiny  | 15 |    8 | 256 | 0 |   0 | INVALID_JOB          | can have 256 tokens
          tiny  | 15 | 9000 |  10 | 0 |   0 | INVALID_JOB          | can have 256 tokens
          tiny  | 14 |    8 |  10 | 0 |   0 | PRICE_TOO_LOW        | can cost 15 satoshis, and the offer is for 14
          tiny  | 15 |    8 |  10 | 1 |   0 | REQUIREMENTS_NOT_MET | no GPU
          tiny  | 15 |    8 |  10 | 0 |  11 | REQUIREMENTS_NOT_MET | less memory
          tiny  | 15 |    8 |  10 | 0 | 9.5 | OVERLOADED           | Resource exhausted: memory
          """)
  void aJobThatDoesNotFitIsRefused(
      String model,
      long satoshis,
      int bytes,
      int tokens,
      double gpu,
      double memory,
      JobRefused.Reason reason,
      String message) {
    var request =
        new JobRequest(
            SomeJobs.key("a1"),
            model,
            satoshis,
            bytes,
            tokens,
            new Requirements(gpu, memory, null),
            List.of(),
            null,
            null,
            true);

    assertRefused(
        request, new JobPolicy.Observed(TINY, false, 0, 0, SomeJobs.IDLE), reason, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | 5 | 0 | QUEUE_FULL    | Job queue is full (max size: 5). Cannot accept new jobs.
          false | 4 | 4 | QUEUE_FULL    | aaaa has reached maximum concurrent jobs (4)
          true  | 0 | 0 | SHUTTING_DOWN | shutting down
          """)
  void aPeerWithoutRoomRefuses(
      boolean draining, int unfinished, int ofPayer, JobRefused.Reason reason, String message) {
    assertRefused(
        SomeJobs.request("a1"),
        new JobPolicy.Observed(TINY, draining, unfinished, ofPayer, SomeJobs.IDLE),
        reason,
        message);
  }

  @ParameterizedTest
  @CsvSource({
    "16, , true",
    "0, NVIDIA, true",
    "24, amd, true",
    "17, nvidia, false",
    "25, , false",
    "0, intel, false"
  })
  void oneGpuMustHaveTheVendorAndTheMemory(double gigabytes, String vendor, boolean isTaken)
      throws JobRefused {
    var gpus = List.of(new Capacity.Gpu("T4", "nvidia", 16), new Capacity.Gpu("RX", "amd", 24));
    var peer =
        new JobPolicy.Observed(
            new ServedModel("tiny", 256, TINY.address(), RunnerApiKey.NONE, gpus),
            false,
            0,
            0,
            SomeJobs.IDLE);
    var request =
        new JobRequest(
            SomeJobs.key("a1"),
            "tiny",
            15,
            8,
            10,
            new Requirements(gigabytes, 0, vendor),
            List.of(),
            null,
            null,
            true);

    if (isTaken) {
      assertThat(POLICY.decide(request, peer)).isEqualTo(new LoadDecision.Accept());
    } else {
      assertRefused(request, peer, JobRefused.Reason.REQUIREMENTS_NOT_MET, "no GPU");
    }
  }

  private static void assertRefused(
      JobRequest request, JobPolicy.Observed peer, JobRefused.Reason reason, String message) {
    assertThatThrownBy(() -> POLICY.decide(request, peer))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            JobRefused.class, refusal -> assertThat(refusal.reason()).isEqualTo(reason));
  }
}
