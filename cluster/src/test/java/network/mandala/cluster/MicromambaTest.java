package network.mandala.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** micromamba.sh on a machine without the program, with a folder in place of the releases. */
class MicromambaTest {
  @TempDir private Path folder;

  @Test
  void itIsDownloadedOnce() throws IOException {
    assertThat(
            run(
                "MICROMAMBA_SHA256=$sum; find_micromamba >/dev/null; rm $release; \"$(find_micromamba)\""))
        .containsExactly("it runs");
  }

  @Test
  void aFileWithAnotherChecksumIsNotKept() {
    assertThatThrownBy(() -> run("find_micromamba"))
        .hasMessageContainingAll("wrong checksum", "Install it with");
    assertThatThrownBy(() -> run("rm $release; find_micromamba"))
        .hasMessageContaining("cannot be downloaded");
  }

  private List<String> run(String commands) throws IOException {
    var script =
        Files.writeString(
            folder.resolve("find.sh"),
            """
        . ./lib.sh; . ./micromamba.sh
        installed_micromamba() { false; }
        uname() { echo x86_64; }
        release=$CACHE/$MICROMAMBA_VERSION/micromamba-linux-64
        mkdir -p "${release%/*}"; echo 'echo it runs' >"$release"
        sum=$(sha256sum "$release" | cut -c1-64)
        """
                + commands);
    var said = new ArrayList<String>();
    Script.run(
        script,
        List.of(),
        Map.of(
            "MANDALA_CACHE", folder.toString(), "MANDALA_MICROMAMBA_RELEASES", "file://" + folder),
        "",
        said::add);
    return said;
  }
}
