package network.mandala.operator.images;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StandInsIT {

  static Stream<Named<PublicImage>> withStandIn() throws IOException {
    return PublicImage.loadAll().stream()
        .filter(entry -> entry.standIn() != null)
        .map(entry -> Named.of(entry.standIn(), entry));
  }

  @ParameterizedTest
  @MethodSource("withStandIn")
  void aStandInIsLikeItsPublicImage(PublicImage expected) throws IOException {
    var image = BuiltImage.make(expected.standIn());

    var config = image.config();
    var variables = image.variables();
    variables
        .keySet()
        .removeIf(name -> !expected.variables().containsKey(name) && !name.matches("HOME|LANG"));
    var files = image.files();
    assertSoftly(
        softly -> {
          softly.assertThat(config.path("User").asText()).as("user").isEqualTo(expected.user());
          softly.assertThat(image.users()).as("users").isEqualTo(expected.users());
          softly.assertThat(variables).as("variables").isEqualTo(expected.variables());
          softly
              .assertThat(config.path("Volumes").propertyStream().map(Map.Entry::getKey))
              .as("volumes")
              .containsExactlyInAnyOrderElementsOf(expected.volumes());
          softly
              .assertThat(config.path("WorkingDir").asText())
              .as("workingDir")
              .isEqualTo(expected.workingDir());
          if (expected.entrypoint() != null) {
            softly
                .assertThat(config.has("Entrypoint"))
                .as("entrypoint")
                .isEqualTo(expected.entrypoint());
          }
          softly.assertThat(files.get("/usr/bin/sh")).as("shell").isEqualTo(expected.shell());
          softly.assertThat(expected.has()).as("has").allMatch(files::containsKey);
          softly.assertThat(expected.lacks()).as("lacks").noneMatch(files::containsKey);
          softly.assertThat(files.containsKey("/home/nonroot")).as("our user's home").isFalse();
        });
  }
}
