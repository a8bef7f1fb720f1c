package network.mandala.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What was offered once is still there. The lists only grow. */
class CompatibilityTest {
  private static final Path OFFERED = Path.of("src/test/resources/compatibility");
  private static final Path REFERENCE = Path.of("../docs/reference");

  /** The page is generated, and the bridge's tests hold it to the routes. */
  @Test
  void everyRouteStays() throws IOException {
    var page = Files.readString(REFERENCE.resolve("api.md"));

    assertThat(offered("api"))
        .isNotEmpty()
        .filteredOn(entry -> !page.contains("`" + entry + "`"))
        .isEmpty();
  }

  private static List<String> offered(String name) throws IOException {
    return Files.readAllLines(OFFERED.resolve(name + ".txt"));
  }
}
