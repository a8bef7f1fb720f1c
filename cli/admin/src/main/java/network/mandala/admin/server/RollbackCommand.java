package network.mandala.admin.server;

import java.io.IOException;
import java.nio.file.Files;
import network.mandala.admin.install.Installation;
import network.mandala.admin.rollback.Rollback;
import network.mandala.admin.rollback.RollbackOptions;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Takes Mandala on this machine back. The machine's Kubernetes stays as it is. */
@Command(
    name = "rollback",
    description = "Takes Mandala on this machine back to an earlier release, as 'rollback' does.")
final class RollbackCommand implements Runnable {

  @Mixin private OutputOption output;
  @Mixin private RollbackOptions options;

  @Override
  public void run() {
    var console = output.console();
    var server = new Server(console);
    var cluster =
        server
            .findSettings()
            .flatMap(_ -> server.findCluster())
            .orElseThrow(
                () -> new Failure("no server runs on this machine: see mandala server status"));
    try (var client = Installation.client(cluster)) {
      new Rollback(server.home(), client, "mandala-system", console)
          .run(Files.readString(cluster.kubeconfig()), options);
    } catch (IOException e) {
      throw new Failure("cannot read the server's kubeconfig: " + Failure.words(e), e);
    }
  }
}
