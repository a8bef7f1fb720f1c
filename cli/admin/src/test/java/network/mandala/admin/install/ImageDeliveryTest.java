package network.mandala.admin.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.registry.layout.ImageLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageDeliveryTest {

  @Test
  void runnersAreNamedInTheInstallationsRegistryAndTheRestInTheProviders(@TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("index.json"),
        """
        {"manifests": [
          {"annotations": {"io.containerd.image.name": "package/mandala/operator:1"}},
          {"annotations": {"io.containerd.image.name": "package/mandala/runner:2"}},
          {"annotations": {"io.containerd.image.name": "package/mandala/runner-gpu:3"}}]}
        """);
    var given = ChartValues.parse(List.of("domain=a.example"));

    var delivery =
        new ImageDelivery(
            ImageLayout.load(folder), "images.example/m", ImageOptions.ownPrefix(given), null);

    assertThat(delivery.values(given))
        .isEqualTo(
            Map.of(
                "images.operator", "images.example/m/operator:1",
                "images.runner", "registry.a.example/mandala/runner:2",
                "images.runnerGpu", "registry.a.example/mandala/runner-gpu:3"));
  }

  @ParameterizedTest
  @CsvSource({
    "own.example/mandala/runner-gpu:0123456789ab, true",
    "own.example/mandala/runner-gpu:tuned, false",
    "own.example/mandala/tuned:0123456789ab, false",
    "other.example/mandala/runner-gpu:0123456789ab, false"
  })
  void onlyAnEarlierPackagesGpuImageIsReplaced(String image, boolean replaced, @TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("index.json"),
        """
        {"manifests": [{"annotations": {"io.containerd.image.name": "package/mandala/runner-gpu:3"}}]}
        """);
    var delivery =
        new ImageDelivery(
            ImageLayout.load(folder), "images.example/m", "own.example/mandala", null);

    var values = delivery.values(ChartValues.EMPTY.with(Map.of("images.runnerGpu", image)));

    assertThat(values.containsKey("images.runnerGpu")).isEqualTo(replaced);
  }
}
