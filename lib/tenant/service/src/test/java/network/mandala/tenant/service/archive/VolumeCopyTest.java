package network.mandala.tenant.service.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.VolumeTools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pods' scripts run here, on two folders. */
@EnabledOnOs(OS.LINUX)
class VolumeCopyTest {
  private static final String LISTING =
      "find . -mindepth 1 -printf '%p %y %m %U:%G %n %l %Ts\\n' | sort; find . -type f -exec sha256sum {} + | sort";
  private static final String FILES =
      """
      mkdir -p old/deep blue green folder locked/inner pair empty
      for name in same gone edited disguised renamed mode owner file old/deep/a folder/a locked/inner/a locked/b pair/a; do echo "$name" >$name; done
      echo 1 >blue/version; echo 2 >green/version; touch -d 1985-10-26 blue/version green/version disguised
      ln pair/a twin; ln -s same link; ln -s /nowhere absolute; mkfifo pipe; truncate -s 3M sparse
      echo odd >"$(printf ' a\\n\\td  \\377 \\\\ ')"; echo dash >./-r; chmod 555 locked/inner locked
      """;
  private static final String CHANGES =
      """
      rm gone; rmdir empty; echo more >>edited; mv renamed other; chmod 604 mode; mv old new; mv pair couple
      echo DISGUISED >disguised; touch -d 1985-10-26 disguised
      mv blue swap; mv green blue; mv swap green
      rm file; mkdir file; echo a >file/a; rm -r folder; ln -s new folder
      ln -sfn edited link; ln mode mode-too; echo end >>sparse; echo more >>"$(printf ' a\\n\\td  \\377 \\\\ ')"
      chmod 755 locked; rm locked/b; echo c >locked/c; chmod 500 locked; echo more >>locked/inner/a
      [ "$(id -u)" != 0 ] || chown 911:912 owner new
      """;

  @TempDir private Path folder;
  private boolean isUnprivileged;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyKindOfChangeArrivesAndWhatIsUnchangedIsNotSentAgain(boolean unprivileged)
      throws IOException {
    isUnprivileged = unprivileged;
    run("origin", FILES);
    run("destination", "mkdir stale same && touch stale/a same/a && chmod 500 stale");
    var copy = copy();
    var _ = copy.copyWhileRunning();
    assertThat(run("destination", LISTING)).isEqualTo(run("origin", LISTING));
    run("destination", "ln same ../sent-first");

    run("origin", CHANGES);

    assertThat(copy.finish()).isTrue();
    run("destination", "test same -ef ../sent-first; rm ../sent-first");
    assertThat(run("destination", LISTING)).isEqualTo(run("origin", LISTING));
  }

  @Test
  void filesThatComeAndGoDuringAPassDoNotFailIt() throws Exception {
    run("origin", "for n in $(seq 200); do mkdir $n; echo $n >$n/a; done");
    var copy = copy();
    var writer =
        new ProcessBuilder(
                "sh",
                "-ec",
                "n=0; until [ -e ../stop ]; do n=$((n + 1)); echo $n >>log; mv $n $((n + 200)); echo $n >next; mv next state; done")
            .directory(folder.resolve("origin").toFile())
            .start();
    try {
      var _ = copy.copyWhileRunning();
      var _ = copy.copyWhileRunning();
    } finally {
      Files.createFile(folder.resolve("stop"));
      assertThat(writer.waitFor()).isZero();
    }

    assertThat(copy.finish()).isTrue();
    assertThat(run("destination", LISTING)).isEqualTo(run("origin", LISTING));
  }

  @Test
  void aFileThatCannotBeReadFailsTheFirstPass() throws IOException {
    isUnprivileged = true;
    run("origin", "echo a >private; chmod 0 private");

    assertThatThrownBy(copy()::copyWhileRunning)
        .hasMessageContaining("./private: Cannot open: Permission denied");
  }

  @Test
  void aCopyThatLacksAFileDoesNotPassForTheVolume() throws IOException {
    run("origin", "echo a >a");
    var copy = copy();
    var _ = copy.copyWhileRunning();

    run("destination", "rm a");

    assertThat(copy.finish()).isFalse();
  }

  private VolumeCopy copy() throws IOException {
    return new VolumeCopy(
        new PodData(new Local("origin")),
        new PodData(new Local("destination")),
        Json.object().put("runtime", "node"));
  }

  private String run(String volume, String script) throws IOException {
    var out = new ByteArrayOutputStream();
    new Local(volume).pipe(List.of("sh", "-ec", script), InputStream.nullInputStream(), out);
    return out.toString(ISO_8859_1);
  }

  private final class Local implements DataPods.Shell {
    private final Path volume;

    Local(String name) throws IOException {
      volume = Files.createDirectories(folder.resolve(name));
      for (var open : List.of(folder, volume)) {
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwxrwx"));
      }
    }

    @Override
    public String pipe(List<String> command, InputStream input, OutputStream output)
        throws IOException {
      var words = new ArrayList<>(command);
      if (isUnprivileged && Files.getAttribute(folder, "unix:uid").equals(0)) {
        words.addAll(0, List.of("setpriv", "--reuid=65532", "--regid=65532", "--clear-groups"));
      }
      var builder = new ProcessBuilder(words).directory(volume.toFile());
      builder.environment().put(VolumeTools.FOLDER, volume.toString());
      builder.environment().put("TMPDIR", folder.toString());
      var process = builder.start();
      try (var in = process.getOutputStream()) {
        input.transferTo(in);
      }
      process.getInputStream().transferTo(output);
      var errors = new String(process.getErrorStream().readAllBytes(), ISO_8859_1);
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException(errors);
      }
      return errors;
    }

    @Override
    public void close() {}
  }
}
