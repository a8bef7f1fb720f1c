package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** No other test, and no installation, provides this image. */
class ImageOnDemandIT {
  @RegisterExtension static final TestProject PROJECT = new TestProject("demand");

  @Test
  void theLocalClusterMakesAnImageThatOnlyAManifestAsksFor() {
    PROJECT.apply(
        "files",
        """
        source: {image: 10.43.0.20:5000/mandala/jre:1}
        command: [java, -m, jdk.httpserver, -b, 0.0.0.0, -p, '8080', -d, /opt/java]
        healthCheck: {path: /release, startupSeconds: 120}
        """);

    PROJECT.awaitReason("files", "Ready", "Running");

    assertThat(Web.awaitWords(PROJECT.agent("files").get().getStatus().url(), "release"))
        .contains("bin/");
  }
}
