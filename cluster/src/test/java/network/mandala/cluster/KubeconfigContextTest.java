package network.mandala.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeconfigContextTest {
  @ParameterizedTest
  @CsvSource({
    "mandala-local, https://10.40.0.2:6443, mandala0, false",
    "mandala-local, https://10.40.0.2:6443, eth0, true",
    "mandala-local, https://work.test, eth0, false",
    "work, https://10.40.0.2:6443, eth0, false"
  })
  void theLocalClusterIsStoppedWhenItsNetworkIsGone(
      String name, String server, String link, boolean stopped, @TempDir Path interfaces)
      throws IOException {
    Files.createFile(interfaces.resolve(link));

    assertThat(new KubeconfigContext(name, server, null).isStoppedLocalCluster(interfaces))
        .isEqualTo(stopped);
  }
}
