package network.mandala.admin.install;

import java.util.Map;
import network.mandala.cli.connection.ClusterOption;
import network.mandala.cluster.Cluster;
import network.mandala.cluster.ClusterException;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.Checkout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Ends the cluster that {@code mandala up} started, and leaves the machine as it was. */
@Command(name = "down", description = "Stops the local cluster and deletes its data.")
public final class DownCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ClusterOption cluster;

  @Override
  public void run() {
    var console = output.console();
    var checkout = Checkout.find();
    var running = cluster.select(checkout).running().orElse(null);
    if (running != null && running.isGiven()) {
      console.answer(() -> left(running), Map.of("stopped", false));
      return;
    }
    var background = new BackgroundInstall(checkout);
    background.stop(); // it would go on after a cluster that was taken away otherwise
    background.forgetProblem();
    if (running == null) {
      console.answer(() -> "no cluster runs here", Map.of("stopped", false));
      return;
    }
    try {
      running.stop(console::progressOfScript);
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
    console.answer(() -> "the cluster is down", Map.of("stopped", true));
  }

  private static String left(Cluster given) {
    return "the cluster of %s is yours, and left as it is. To take Mandala out of it: docs/providers/install.md#uninstall. The local cluster: mandala down --cluster local"
        .formatted(given.provider());
  }
}
