package network.mandala.operator.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CanaryIT {

  @RegisterExtension static final ApiServer api = ApiServer.alone();

  @Test
  void nobodyReconcilesIsASickness() {
    var metrics = new SimpleMeterRegistry();
    try (var canary = canary(metrics, Duration.ofMillis(500))) {
      assertThat(canary.livenessFailure()).isEmpty();

      canary.start();

      await().until(() -> canary.livenessFailure().isPresent());
      assertThat(canary.livenessFailure().orElseThrow()).contains("mandala-canary");
      assertThat(metrics.get("mandala.canary.lag.seconds").gauge().value()).isGreaterThan(0.5);

      var live = api.client().resources(Project.class).withName(Canary.NAME).get();
      assertThat(Canary.is(live)).isTrue();
      canary.reconciled(live, Clock.systemUTC().instant());
      assertThat(canary.livenessFailure()).isEmpty();
    }
  }

  @Test
  void anApiServerThatIsAwayIsNoSicknessOfThisProcess() {
    try (var canary = canary(new SimpleMeterRegistry(), Duration.ofMillis(500))) {
      canary.start();
      await().until(() -> canary.livenessFailure().isPresent());

      api.stop();
      try {
        await().atMost(Duration.ofSeconds(30)).until(() -> canary.livenessFailure().isEmpty());
      } finally {
        api.start();
      }
    }
  }

  private static Canary canary(SimpleMeterRegistry metrics, Duration deadline) {
    return new Canary(api.client(), metrics, Clock.systemUTC(), Duration.ofMillis(200), deadline);
  }
}
