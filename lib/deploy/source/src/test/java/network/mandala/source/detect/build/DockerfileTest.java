package network.mandala.source.detect.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerfileTest {
  private static final String STAGES =
      """
      FROM node AS base
      ENV HOME_OF=/srv \\
        # A comment may stand between continued lines.
          TITLE="a b"
      WORKDIR $HOME_OF
      CMD ["inherited"]
      FROM base AS web
      RUN <<END
      EXPOSE 1
      END
      WORKDIR web
      VOLUME ["${HOME_OF}/data"]
      ENTRYPOINT ["run", "a b"]
      FROM base
      CMD npm run dev
      """;

  @Test
  void aStageHasWhatItInherits() {
    var web = Dockerfile.parse(STAGES, "web");

    assertThat(web.environment()).isEqualTo(Map.of("HOME_OF", "/srv", "TITLE", "a b"));
    assertThat(web.workingFolder()).contains("/srv/web");
    assertThat(web.volumes()).containsExactly("/srv/data");
    assertThat(web.ports()).isEmpty();
    assertThat(web.start()).isEqualTo("run 'a b'");
    assertThat(Dockerfile.parse(STAGES, "").start()).isEqualTo("npm run dev");
  }

  @Test
  void aVariableThatDoublesItselfStaysSmall() {
    var file = Dockerfile.parse("FROM a\nENV A=x\n" + "ENV A=$A$A\n".repeat(100), "");

    assertThat(file.environment().get("A")).hasSize(1024);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    litefs mount         | ''                                       | FUSE
    /bin/start.sh        | exec /usr/bin/sudo -u web serve          | sudo in docker/start.sh
    tini -- ./start.sh   | set -e;chown web /data;serve             | chown
    ./start.sh           | chown web /data;serve                    | ''
    ./start.sh           | [ $(id -u) = 0 ] && exec gosu web serve  | ''
    ./start.sh           | # sudo make install;echo sudo mount      | ''
    serve                | sudo serve                               | ''
    """)
  void whatNoPodMayDoIsForetold(String start, String script, String warning) {
    var files = FilesOf.of("docker/start.sh", "#!/bin/sh\n" + script.replace(';', '\n'));

    var warnings = StartObstacles.in(files, start);

    if (warning.isEmpty()) {
      assertThat(warnings).isEmpty();
    } else {
      assertThat(warnings).singleElement().asString().contains(warning, "{COMMAND}");
    }
  }
}
