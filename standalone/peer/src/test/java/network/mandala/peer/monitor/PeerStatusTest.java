package network.mandala.peer.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.network.job.Capacity;
import network.mandala.peer.job.JobStatistics;
import network.mandala.peer.job.QueueStatus;
import org.junit.jupiter.api.Test;

class PeerStatusTest {
  private Instant now = Instant.EPOCH;

  @Test
  void aHundredErrorsMakeAPeerUnhealthyForFiveMinutes() {
    var errors = new RecentErrors(() -> now);
    var capacity =
        new Capacity(List.of("tiny"), 10, 0, true, 256, List.of(), new Capacity.Load(1, 2, 0));
    var status =
        new PeerStatus(
            Duration.ZERO,
            capacity,
            QueueStatus.EMPTY,
            new JobStatistics(),
            new NetworkCounts(0, 0, 0, 0, 0, 0, 0),
            errors);
    for (int count = 0; count < 100; count++) {
      assertThat(status.isHealthy()).isTrue();
      errors.add("inference", "failed");
    }
    assertThat(status.isHealthy()).isFalse();
    assertThat(status.isLive()).isFalse();

    now = now.plusSeconds(301);

    assertThat(status.health())
        .hasToString(
            """
            {"is_healthy":true,"uptime_seconds":0,"model_loaded":true,"network_connected":false,"queue_size":0,"error_count":0,"last_error":"[inference] failed"}""");
  }
}
