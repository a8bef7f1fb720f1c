package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import network.mandala.registry.PushPause;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.TenantApi;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.service.folder.SourceFolder;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArtifactUploadTest {

  private final TenantError absent =
      new TenantError(ErrorCode.NOT_FOUND, "the registry has no blob a");
  private final TenantError paused = new TenantError(ErrorCode.UNAVAILABLE, PushPause.MESSAGE);

  private final StringWriter shown = new StringWriter();

  @Test
  void anUploadThatGarbageCollectionTookIsSentAgain() {
    assertThat(store(absent, "uploaded", absent, absent, "uploaded", "reference"))
        .isEqualTo("reference");
  }

  @Test
  void aRegistryThatKeepsLosingItIsReported() {
    assertThatThrownBy(() -> store(absent, "uploaded", absent, absent, "uploaded", absent))
        .isSameAs(absent);
  }

  @Test
  void aPauseIsNamedOnceAndWaitedFor() {
    assertThat(store(absent, paused, absent, paused, absent, "uploaded", "reference"))
        .isEqualTo("reference");
    assertThat(shown.toString())
        .containsOnlyOnce(PushPause.MESSAGE)
        .doesNotContain("does not answer");
  }

  @Test
  void oneFileIsCountedInTheSingular(@TempDir Path folder) throws IOException {
    for (var file : List.of("a.js", "b.js")) {
      Files.writeString(folder.resolve(file), "");
      upload("reference").source(SourceFolder.of(folder), "shop");
    }

    assertThat(shown.toString()).contains("pushed 1 file,", "pushed 2 files,");
  }

  private String store(Object... answers) {
    return upload(answers)
        .store(
            new Blob(Blob.Kind.SOURCE, "shop", "a".repeat(64), 1),
            InputStream::nullInputStream,
            Map.of());
  }

  /** The provider gives these answers to its calls, in order. */
  private ArtifactUpload upload(Object... answers) {
    var next = List.of(answers).iterator();
    var api =
        (TenantApi)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TenantApi.class},
                (_, _, _) -> {
                  var answer = next.next();
                  if (answer instanceof TenantError error) {
                    throw error;
                  }
                  return answer;
                });
    var out = new PrintWriter(shown, true);
    return new ArtifactUpload(
        new ProjectApi(api, "demo"), new Console(out, out, OutputFormat.TEXT, Clock.systemUTC()));
  }
}
