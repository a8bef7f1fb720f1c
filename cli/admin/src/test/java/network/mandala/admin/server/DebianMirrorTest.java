package network.mandala.admin.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the built-in Kubernetes gets Debian from. */
class DebianMirrorTest {
  @TempDir Path work;

  @ParameterizedTest
  @CsvSource({
    "URIs: mirror+file://$WORK/list, https://cloud.invalid/debian, https://cloud.invalid/debian",
    "deb mirror+file:$WORK/list trixie main, http://a.invalid/debian/ priority:1, http://a.invalid/debian/",
    "URIs: mirror+file://$WORK/list, http://a.invalid/ubuntu/, ''",
    "URIs: mirror+file://$WORK/list, http://a.invalid/debian-security, ''",
    "URIs: https://plain.invalid/debian, https://cloud.invalid/debian, ''"
  })
  void theMirrorListOfDebiansCloudImagesGivesAUrl(String source, String listed, String mirror)
      throws IOException {
    var commands =
        """
        mkdir "$WORK/sources.list.d"; echo "%s" >"$WORK/sources.list.d/debian.sources"
        echo "%s" >"$WORK/list"; listed_debian_mirror "$WORK"
        """;

    assertThat(run(commands.formatted(source, listed)).strip()).isEqualTo(mirror);
  }

  @Test
  void aKeyringOfUbuntu2204IsNamedInsteadOfTheNetwork() throws IOException {
    var check =
        "echo 'Debian Archive Automatic Signing Key (%s)' >$WORK/keys; require_debian_keys $WORK/keys";

    assertThat(run(check.formatted("11/bullseye")))
        .contains("install a newer debian-archive-keyring");
    assertThat(run(check.formatted("12/bookworm"))).isEmpty();
  }

  private String run(String commands) throws IOException {
    var builder =
        new ProcessBuilder(
                "bash", "-c", "set -euo pipefail; . ./lib.sh; . ./debian-host.sh\n" + commands)
            .directory(Path.of("../../cluster").toFile())
            .redirectErrorStream(true);
    builder.environment().put("WORK", work.toString());
    builder.environment().remove("MANDALA_DEBIAN_MIRROR");
    try (var output = builder.start().getInputStream()) {
      return new String(output.readAllBytes(), UTF_8);
    }
  }
}
