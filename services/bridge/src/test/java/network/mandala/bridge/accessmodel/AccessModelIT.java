package network.mandala.bridge.accessmodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A few fixed sequences, for every commit. {@link RandomAccessModelIT} draws new ones. */
class AccessModelIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @Test
  void accessAndMoneyFollowTheModel(@TempDir Path folder) throws IOException {
    try (var bridge = new ModelBridge(api, mysql, folder)) {
      assertThat(Exploration.firstFailure(bridge, 1, 600)).isEmpty();
      assertThat(bridge.audit().findings()).isEmpty();
    }
  }
}
