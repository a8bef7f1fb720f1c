package network.mandala.admin.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;

class CompatibilityLevelTest {

  @Test
  void theChartHasAHigherLevelThanEveryEarlierRelease() throws IOException {
    var metadata =
        new YAMLMapper().readTree(Releases.ROOT.resolve("charts/mandala/Chart.yaml").toFile());

    int level = new StoredChart(Json.object().set("metadata", metadata)).level();
    var releases = Files.readString(Releases.ROOT.resolve("docs/providers/upgrade.md"));
    boolean isReleased = releases.contains("\n| " + metadata.path("version").asText() + " |");

    try (var records = Files.list(Releases.ROOT.resolve("crds/src/test/resources/released"))) {
      assertThat(level)
          .as("mandala.network/compatibility-level in Chart.yaml")
          .isEqualTo(records.filter(Files::isDirectory).count() + (isReleased ? 0 : 1));
    }
  }
}
