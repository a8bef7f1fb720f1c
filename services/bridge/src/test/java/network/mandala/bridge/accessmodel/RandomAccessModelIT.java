package network.mandala.bridge.accessmodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The variables SEED and STEPS choose the first sequence, and how long it goes on. */
class RandomAccessModelIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void accessAndMoneyFollowTheModel(@TempDir Path folder) throws IOException {
    long seed = variable("SEED", ThreadLocalRandom.current().nextInt(1_000_000_000));

    long steps = variable("STEPS", 5000);
    System.out.printf("SEED=%d STEPS=%d%n", seed, steps);

    try (var bridge = new ModelBridge(api, mysql, folder)) {
      assertThat(Exploration.firstFailure(bridge, seed, steps)).isEmpty();
      assertThat(bridge.audit().findings()).as("SEED=%d", seed).isEmpty();
    }
  }

  private static long variable(String name, long otherwise) {
    return Optional.ofNullable(System.getenv(name)).map(Long::parseLong).orElse(otherwise);
  }
}
