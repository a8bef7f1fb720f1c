package network.mandala.p2p;

import static network.mandala.p2p.testing.Hosts.PATIENCE;
import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class P2pProcessIT extends HostFixture {
  @Test
  void isNamedByItsKeyAndFreesItsPortWhenClosed() throws IOException {
    var settings = hosts.aHost();
    var host = settings.start();
    int port = Integer.parseInt(host.addresses().getFirst().replace("/ip4/127.0.0.1/tcp/", ""));

    host.close();

    assertThat(host.id())
        .isEqualTo(PeerId.of(KeyFile.load(settings.settings().keyFile()).publicKey()));
    assertThat(host.ended()).isCompletedWithValue(null);
    assertThatExceptionOfType(UncheckedIOException.class).isThrownBy(host::peers);
    new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
  }

  @Test
  void reportsAPortThatAnotherHostHas() throws IOException {
    var taken = hosts.aHost().start().addresses().getFirst();

    assertThatExceptionOfType(BindException.class)
        .isThrownBy(() -> hosts.aHost().listening(taken).start())
        .withMessage("cannot listen on " + taken + ": the port is in use");
  }

  @Test
  void namesTheSettingThatItRefuses() throws IOException {
    assertThatIOException()
        .isThrownBy(() -> hosts.aHost().dialing("localhost:4001").start())
        .withMessageStartingWith("the bootstrap address \"localhost:4001\" is not a TCP multiaddr");
    assertThatIOException()
        .isThrownBy(() -> hosts.aHost().withMaxPeers(0).start())
        .withMessage("the limit of peers must be 1 to 10000, not 0");

    var settings = hosts.aHost().settings();
    Files.writeString(settings.keyFile(), "{\"secret_key\": \"not for logs\"}");
    assertThatIOException()
        .isThrownBy(() -> P2pProcess.start(settings))
        .withMessageContaining("is no key file")
        .withMessageNotContaining("not for logs");
  }

  @Test
  void reportsAProgramThatDoesNotRun() throws IOException {
    var settings = withProgram("echo 'wrong architecture' >&2; exit 3");

    assertThatIOException()
        .isThrownBy(() -> P2pProcess.start(settings))
        .withMessage("p2p did not start: it exited with status 3 (wrong architecture)");
  }

  @Test
  void outlivesSignalsToItsGroupAndReportsBeingKilled() throws Exception {
    var pidFile = folder.resolve("pid");
    try (var host =
        P2pProcess.start(
            withProgram("echo $$ >'%s'; exec '%s' \"$@\"".formatted(pidFile, P2pProgram.find())))) {
      var process =
          ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip())).orElseThrow();

      process.destroy();
      assertThat(host.peers()).isEmpty();
      process.destroyForcibly();

      assertThat(host.ended())
          .failsWithin(PATIENCE)
          .withThrowableOfType(ExecutionException.class)
          .withMessageContaining("it exited with status 137");
      assertThatExceptionOfType(UncheckedIOException.class).isThrownBy(host::peers);
    }
  }

  @Test
  void keepsItsSocketPrivateAndExitsWhenItsParentIsKilled() throws IOException {
    var socket = folder.resolve("socket");
    // The shell is the parent: only it holds the other end of the program's input.
    var parent =
        new ProcessBuilder(
                "bash",
                "-c",
                "exec 3> >(exec \"$0\" \"$1\"); read -r",
                P2pProgram.find().toString(),
                socket.toString())
            .start();
    try {
      assertThat(parent.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
      assertThat(Files.getPosixFilePermissions(socket))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    } finally {
      parent.destroyForcibly();
    }

    eventually().until(() -> Files.notExists(socket));
  }

  private HostSettings withProgram(String script) throws IOException {
    Path program = Files.writeString(folder.resolve("program"), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    return HostSettings.of(program, hosts.aHost().settings().keyFile(), List.of(), List.of());
  }
}
