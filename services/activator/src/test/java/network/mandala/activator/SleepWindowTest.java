package network.mandala.activator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.crds.metadata.ObjectAnnotations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SleepWindowTest {

  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

  private final SleepWindow window = new SleepWindow();

  @ParameterizedTest
  @CsvSource({"0, false", "58, false", "59, true", "999, true"})
  void itOpensNearTheEndOfTheIdleTimeAndClosesSoonAfterAReport(int askedAgo, boolean open) {
    window.observe(asked(askedAgo), NOW);
    window.observe(asked(0), NOW);

    assertThat(window.isOpen(asked(0), NOW.plusSeconds(1))).isEqualTo(open);
    assertThat(window.isOpen(asked(0), NOW.plus(SleepWindow.MARGIN))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"19, true", "20, false"})
  void itStaysOpenWhileTheOperatorSaysSoButNotForEver(int seconds, boolean open) {
    var lease = asked(0);
    lease.getMetadata().setAnnotations(Map.of(ObjectAnnotations.ASLEEP, AgentActivity.YES));

    window.observe(lease, NOW);
    window.observe(lease, NOW.plusSeconds(seconds));

    assertThat(window.isOpen(lease, NOW.plusSeconds(seconds))).isEqualTo(open);
  }

  @Test
  void anAgentThatStaysAwakeHasNone() {
    var lease = asked(999);
    lease.getMetadata().setAnnotations(Map.of(ObjectAnnotations.STAYS_AWAKE, AgentActivity.YES));

    window.observe(lease, NOW);

    assertThat(window.isOpen(lease, NOW)).isFalse();
  }

  private static Lease asked(int secondsAgo) {
    return new LeaseBuilder()
        .withNewMetadata()
        .withNamespace("ns")
        .withName("hello")
        .endMetadata()
        .withNewSpec()
        .withLeaseDurationSeconds(60)
        .withRenewTime(NOW.minusSeconds(secondsAgo).atZone(ZoneOffset.UTC))
        .endSpec()
        .build();
  }
}
