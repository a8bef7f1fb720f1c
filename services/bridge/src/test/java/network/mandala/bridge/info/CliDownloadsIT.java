package network.mandala.bridge.info;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the real installer against the bridge. Small scripts stand in for the command line. */
class CliDownloadsIT {
  private static final String URL = "http://bridge.localhost";
  private static final String INSTALL = "curl -fsSL " + URL + "/cli/install.sh | sh";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @TempDir static Path files;
  @AutoClose private static RunningBridge bridge;

  private Path home;

  @BeforeAll
  static void start() throws IOException {
    Files.copy(Path.of("../../dev/package/install.sh"), files.resolve("install.sh"));
    Files.writeString(files.resolve("notes.txt"), "private");
    bridge =
        RunningBridge.start(api, mysql, Map.of("URL", URL, "PUBLIC_CLI_FOLDER", files.toString()));
  }

  @BeforeEach
  void prepare(@TempDir Path folder) throws IOException {
    home = Files.createDirectory(folder.resolve("a home"));
    Files.writeString(
        home.resolve(".curlrc"),
        "connect-to = \"::127.0.0.1:%d\"\n".formatted(bridge.process().port()));
    runOn("Linux x86_64");
    release("echo mandala 1");
  }

  @Test
  void oneLineInstallsAndTheSameLineUpdates() throws IOException {
    assertThat(shell(INSTALL))
        .contains("Installed mandala 1", "export PATH=", "login --remote " + URL + " ");
    release("echo mandala 2");

    assertThat(shell("PATH=$HOME/.local/bin:$PATH; " + INSTALL)).doesNotContain("export PATH=");

    assertThat(shell(".local/bin/mandala; ls -A .local/lib")).isEqualTo("mandala 2\nmandala\n");
  }

  @ParameterizedTest
  @CsvSource({
    "Linux x86_64, linux-x64",
    "Darwin arm64, macos-arm64",
    "Linux aarch64, none",
    "Darwin x86_64, none",
    "FreeBSD amd64, none"
  })
  void aSystemGetsItsRuntimeIfTheProviderHasOneThatStarts(String system, String runtime)
      throws IOException {
    runOn(system);

    assertThat(shell(INSTALL)).contains("Installed");

    assertThat(
            shell(
                "cd .local/lib/mandala; if [ -d runtime ]; then runtime/bin/java; else echo none; fi"))
        .isEqualTo(runtime + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "echo >>linux-x64.tar.gz, wrong checksum",
    "rm common.tar.gz, cannot be downloaded",
    "true, does not start"
  })
  void aFailedUpdateKeepsWhatWasInstalled(String damage, String reason) throws IOException {
    shell(INSTALL);
    release("exit 1");
    shell("cd \"$FILES\" && " + damage);

    assertThat(shell(INSTALL + " || echo failed")).contains(reason).endsWith("failed\n");

    assertThat(shell(".local/bin/mandala; ls -A .local/lib")).isEqualTo("mandala 1\nmandala\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {".local/bin/mandala", ".local/lib/mandala/mandala.yaml"})
  void theUsersOwnFilesAreNotReplaced(String name) throws IOException {
    Files.createDirectories(home.resolve(name).getParent());
    var file = Files.writeString(home.resolve(name), "mine");

    assertThat(shell(INSTALL)).contains("not made by this installer").doesNotContain("Downloading");

    assertThat(file).hasContent("mine");
  }

  @ParameterizedTest
  @ValueSource(strings = {"notes.txt", "..%2Fcommon.tar.gz", "windows-x64.tar.gz"})
  void otherNamesAreNotFound(String name) throws IOException {
    assertThat(shell("curl -s -w '%{http_code}' " + URL + "/cli/" + name)).endsWith("404");
  }

  @Test
  void anotherProvidersProgramIsNotReplaced() throws IOException {
    shell(INSTALL + "; echo https://other.example/cli >.local/lib/mandala/installed-from");

    assertThat(shell(INSTALL))
        .contains("came from https://other.example")
        .doesNotContain("Downloading");
  }

  @Test
  void theOfferNamesTheDownloadsOnlyWhereTheyExist() throws IOException {
    var offer = "curl -s " + URL + "/v2/offer";
    assertThat(shell(offer)).contains("\"cliUrl\":\"" + URL + "/cli\"");

    Files.delete(files.resolve("SHA256SUMS"));

    assertThat(shell("curl -s " + URL + "/cli/install.sh")).contains("Ask your provider");
    await()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(shell(offer)).contains("bridgeUrl").doesNotContain("cliUrl"));
  }

  @Test
  void theUrlCannotEndTheInstallersQuotes() {
    assertThat(CliDownloads.findUrl(URI.create(URL + "/a'b/"), files)).contains(URL + "/a%27b/cli");
  }

  private void runOn(String system) throws IOException {
    shell("mkdir -p stubs; echo 'echo %s' >stubs/uname; chmod +x stubs/uname".formatted(system));
  }

  private void release(String launcher) throws IOException {
    var script =
        """
        set -e
        part() {
          mkdir -p "$(dirname "$1/$2")"; echo "$3" >"$1/$2"; chmod +x "$1/$2"
          head -c 300000 /dev/urandom >"$1/padding"
          tar -czf "$FILES/$1.tar.gz" "$1"
        }
        part common mandala '%s'
        part linux-x64 runtime/bin/java 'echo linux-x64'
        part macos-arm64 runtime/bin/java 'echo macos-arm64'
        part linux-arm64 runtime/bin/java 'exit 127'
        cd "$FILES"; sha256sum *.tar.gz >SHA256SUMS
        """;
    assertThat(shell(script.formatted(launcher))).isEmpty();
  }

  private String shell(String script) throws IOException {
    var builder =
        new ProcessBuilder("timeout", "120", "sh", "-c", script)
            .directory(home.toFile())
            .redirectErrorStream(true);
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "HOME",
                home.toString(),
                "FILES",
                files.toString(),
                "PATH",
                home + "/stubs:" + System.getenv("PATH")));
    try (var output = builder.start().getInputStream()) {
      return new String(output.readAllBytes(), UTF_8);
    }
  }
}
