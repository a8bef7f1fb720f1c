package network.mandala.peer.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class JobStoreTest {
  @Test
  void theOldestFinishedJobMakesRoom() {
    var store = new JobStore();

    for (int number = 0; number <= 1000; number++) {
      var request = SomeJobs.request("a" + number);
      var job =
          new LocalJob(
              request,
              "hi",
              new JobOutput(request, SomeJobs.RATES),
              Instant.EPOCH,
              Duration.ZERO,
              0);
      store.add(job);
      if (number > 0) {
        store.markFinished(job);
      }
    }

    assertThat(store.all())
        .extracting(job -> job.request.key().jobId())
        .hasSize(1000)
        .startsWith("a0", "a2");
  }
}
