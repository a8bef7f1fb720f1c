package network.mandala.gateway.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PublishStateTest {
  @Test
  void aRelayThatFailsRestsLongerEachTime() {
    var now = java.time.Instant.EPOCH.plusSeconds(1_000_000);
    var hour = java.time.Duration.ofHours(1);
    var once = PublishState.NONE.failed(now);
    var often = once;
    for (int i = 0; i < 20; i++) {
      often = often.failed(now);
    }

    assertThat(once.cooldownUntil()).isEqualTo(now.plusSeconds(30));
    assertThat(often.cooldownUntil()).isEqualTo(now.plusSeconds(30 * 128));
    assertThat(often.took("x", now).isCoolingDown(now)).isFalse();
    assertThat(List.of(now.plusSeconds(59), now.plusSeconds(61), now.plus(hour)))
        .map(at -> PublishState.NONE.took("x", now).isCurrent("y", at, hour))
        .containsExactly(true, false, false);
  }
}
