package network.mandala.admin.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only sources the cluster's scripts, so that a broken guard cannot stop a real cluster. */
class ServerScriptsTest {
  @TempDir Path state;

  @BeforeEach
  void makeItAServer() throws IOException {
    writeSettings(ServerSettings.LETS_ENCRYPT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"start.sh", "stop.sh", "test-lifecycle.sh", "provide-test-images.sh"})
  void scriptsForDevelopmentRefuseAServer(String script) throws IOException {
    assertThat(as(script, "echo went on"))
        .contains("this machine is a server")
        .doesNotContain("went on");
  }

  @Test
  void theyGoOnElsewhere() throws IOException {
    Files.delete(state.resolve("server.properties"));

    assertThat(as("stop.sh", "echo went on")).isEqualTo("went on\n");
  }

  @Test
  void addonsGetTheSettingsAndLoseWhatTestsNeed() throws IOException {
    assertThat(as("any", ". ./server-cluster.sh; addon traefik; addon coredns"))
        .contains(
            "\n        - --certificatesResolvers.acme.acme.caServer=" + ServerSettings.LETS_ENCRYPT,
            "acme.email=a@example.com",
            "ingressEndpoint.ip=203.0.113.7")
        .doesNotContain("ingressEndpoint.ip=127.0.0.1", "test:53", "#server");
  }

  @Test
  void traefikOnK3sHasEveryFlagThatOnlyServersHave() throws IOException {
    var flags =
        Files.readAllLines(Path.of("../../cluster/addons/traefik.yaml")).stream()
            .filter(line -> line.contains("#server - --") && !line.contains("ingressEndpoint"))
            .map(line -> line.strip().split(" ", -1)[2])
            .toList();

    assertThat(Files.readString(Path.of("../../cluster/k3s/traefik.yaml"))).contains(flags);
  }

  /** needrestart evaluates such files as Perl, after its defaults, and 0 means "do not restart". */
  @Test
  void needrestartSparesTheServiceAndKeepsItsOtherExceptions() throws IOException {
    var commands =
        """
        . ./server-host.sh; exempt_from_needrestart
        perl -e '$nrconf{override_rc} = {qr(^dbus) => 0}; do shift or $@ and die;
          for $unit (@ARGV) { print "$unit\\n" if grep { $unit =~ $_ && !$nrconf{override_rc}{$_} } keys %{$nrconf{override_rc}} }' \\
          "$ROOT/etc/needrestart/conf.d/mandala.conf" dbus.service mandala.service ssh.service
        """;

    assertThat(as("any", commands)).isEqualTo("dbus.service\nmandala.service\n");
  }

  @Test
  void certificatesAreDeletedOnlyWhenTheAuthorityChanges() throws IOException {
    // Only root can give the folder to Traefik's user.
    var prepare = ". ./server-host.sh; chown() { :; }; prepare_certificate_folder";
    assertThat(as("any", prepare)).isEmpty();
    var certificates = Files.writeString(state.resolve("acme/acme.json"), "{}");

    assertThat(as("any", prepare)).isEmpty();
    assertThat(certificates).exists();

    writeSettings("https://acme.example.com/directory");
    assertThat(as("any", prepare)).isEmpty();
    assertThat(certificates).doesNotExist();

    Files.writeString(certificates, "{}");
    assertThat(as("any", prepare)).isEmpty();
    assertThat(certificates).exists();
  }

  private void writeSettings(String authority) throws IOException {
    var settings = new ServerSettings("example.com", "a@example.com", authority, "", "203.0.113.7");
    Files.writeString(state.resolve("server.properties"), settings.properties());
  }

  private String as(String script, String commands) throws IOException {
    var builder =
        new ProcessBuilder("bash", "-c", "HERE=.; . ./lib.sh; . ./settings.sh; " + commands, script)
            .directory(Path.of("../../cluster").toFile())
            .redirectErrorStream(true);
    builder.environment().put("MANDALA_STATE", state.toString());
    builder.environment().put("MANDALA_TEST_ROOT", state.toString());
    try (var output = builder.start().getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
