package network.mandala.tenant.service.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.VolumeTools;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class PodDataTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{}|2770 660 600",
        "{\"runtime\": \"docker\"}|2770 660 600",
        "{\"runAsUser\": 1000}|700 600 600",
        "{\"runtime\": \"node\"}|700 600 600"
      })
  void withoutRootTheGroupMayWriteOnlyIfTheUserOfTheProgramIsUnknown(String spec, String modes)
      throws IOException {
    run(
        """
        mkdir bin volume old && mkdir -m 700 old/state
        touch outside old/state/app.db && chmod 600 outside old/state/app.db
        ln -s "$PWD/outside" old/link && tar -czf volume.tar.gz -C old .
        printf '#!/bin/sh\\necho 65532\\n' >bin/id && chmod +x bin/id
        """);

    try (var archive = Files.newInputStream(folder.resolve("volume.tar.gz"))) {
      assertThat(new PodData(new Local(folder)).writeVolume(archive, Json.PLAIN.readTree(spec)))
          .isFalse();
    }

    assertThat(run("stat -c %a volume/state volume/state/app.db outside").lines())
        .containsExactly(modes.split(" ", -1));
  }

  private String run(String script) throws IOException {
    var out = new ByteArrayOutputStream();
    new Local(folder).pipe(List.of("sh", "-ec", script), InputStream.nullInputStream(), out);
    return out.toString(UTF_8);
  }

  /** Its own program id hides that the test may run as root. */
  private record Local(Path folder) implements DataPods.Shell {
    @Override
    public String pipe(List<String> command, InputStream input, OutputStream output)
        throws IOException {
      var builder = new ProcessBuilder(command).directory(folder.toFile());
      builder.environment().put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
      builder.environment().put(VolumeTools.FOLDER, folder.resolve("volume").toString());
      var process = builder.start();
      try (var in = process.getOutputStream()) {
        input.transferTo(in);
      }
      process.getInputStream().transferTo(output);
      var errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
      assertThat(process.onExit().join().exitValue()).as(errors).isZero();
      return errors;
    }

    @Override
    public void close() {}
  }
}
