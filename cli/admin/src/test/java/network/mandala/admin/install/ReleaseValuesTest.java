package network.mandala.admin.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseValuesTest {
  @TempDir private Path chart;

  @BeforeEach
  void writeChart() throws IOException {
    Files.writeString(chart.resolve("values.yaml"), "domain: ''\n");
  }

  @Test
  void theSameValuesHaveTheSameDigest() {
    assertThat(digest(Map.of("domain", "a.test"))).isEqualTo(digest(Map.of("domain", "a.test")));
  }

  @Test
  void theDigestChangesWithValuesAndWithTheChart() throws IOException {
    var before = digest(Map.of("domain", "a.test"));

    assertThat(digest(Map.of("domain", "b.test"))).isNotEqualTo(before);
    Files.writeString(chart.resolve("values.yaml"), "domain: localhost\n");
    assertThat(digest(Map.of("domain", "a.test"))).isNotEqualTo(before);
  }

  @Test
  void whatIsMadeForHelmIsReadableByThisUserAloneAndGoneAtTheEnd() throws IOException {
    Path made;
    try (var values = new ReleaseValues().add("cluster.yaml", Map.of("domain", "a.test"))) {
      made = values.files().getFirst();
      assertThat(made).hasContent("domain: \"a.test\"");
      assertThat(Files.getPosixFilePermissions(made.getParent())).hasSize(3);
    }

    assertThat(made.getParent()).doesNotExist();
  }

  private String digest(Map<String, Object> values) {
    try (var release = new ReleaseValues().add("cluster.yaml", values)) {
      return release.digest(chart);
    }
  }
}
