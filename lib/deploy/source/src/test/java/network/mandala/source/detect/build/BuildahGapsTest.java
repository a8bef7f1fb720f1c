package network.mandala.source.detect.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BuildahGapsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RUN --mount=type=secret,id=TOKEN,env=TOKEN npm ci                      | /run/secrets/ID
          run --mount=type=cache,target=/c --mount=env=A,id=a,type=secret npm ci | /run/secrets/ID
          RUN --security=insecure make                                           | --security
          ADD --keep-git-dir=true https://example.com/shop.git /shop             | --keep-git-dir
          ADD --unpack=true https://example.com/shop.tgz /shop                   | --unpack
          SHELL ["bash", "-c"]                                                   | /bin/sh
          """)
  void thePlanNamesWhatBuildahLacks(String instruction, String named) {
    assertThat(notes("FROM node\n" + instruction)).singleElement().asString().contains(named);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COPY --link --parents src /app",
        "RUN --mount=type=secret,id=TOKEN env=1 make",
        "RUN tool --security=high --mount=type=secret,env=A x",
        "ADD --keep-git-dir=false https://example.com/shop.git /shop",
        "# SHELL [\"bash\", \"-c\"]"
      })
  void whatBuildahBuildsGetsNoNote(String instruction) {
    assertThat(notes("FROM node\n" + instruction)).isEmpty();
  }

  @Test
  void aStageThatIsNotBuiltGetsNoNote() {
    assertThat(notes("FROM node AS test\nRUN --security=insecure make\nFROM node")).isEmpty();
  }

  private static List<String> notes(String dockerfile) {
    return DockerfilePlan.of(FilesOf.of("Dockerfile", dockerfile), "Dockerfile").notes();
  }
}
