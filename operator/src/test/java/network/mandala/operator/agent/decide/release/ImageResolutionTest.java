package network.mandala.operator.agent.decide.release;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageResolutionTest {
  /** A node names one of the repositories with the same content, which may have another digest. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ghcr.io/acme/base:1       | ghcr.io/acme/base@sha256:ab                 | sha256:ab
          ghcr.io/acme/base:1       | docker.io/library/node@sha256:ab            |
          node:22                   | docker.io/library/node@sha256:ab            | sha256:ab
          docker.io/node            | docker.io/library/node@sha256:ab            | sha256:ab
          acme/base                 | docker.io/acme/base@sha256:ab               | sha256:ab
          acme/base                 | docker-pullable://acme/base@sha256:ab       | sha256:ab
          localhost:5000/a/b:1      | localhost:5000/a/b@sha256:ab                | sha256:ab
          localhost:5000/a/b:1      | localhost:5001/a/b@sha256:ab                |
          a                         | sha256:ab                                   |
          a                         | ''                                          |
          """)
  void theDigestOfAPodCountsIfItIsOfTheRepositoryThatWasGiven(
      String image, String imageId, String digest) {
    assertThat(ImageResolution.digestOf(image, imageId).orElse(null)).isEqualTo(digest);
  }
}
