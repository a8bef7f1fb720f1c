package network.mandala.peer;

import java.io.PrintWriter;
import picocli.CommandLine.Command;

/** Without a subcommand, it starts the peer. */
@Command(
    name = "node",
    description =
        "Runs a peer that sells a model's work on the open network, without Kubernetes. Also called mvp-node and RAIS.",
    footer = "%nEach option is also a variable: --max-queue is MVP_NODE_MAX_QUEUE.",
    modelTransformer = SettingOptions.class,
    subcommands = {
      StartCommand.class,
      InitCommand.class,
      ValidateCommand.class,
      InfoCommand.class,
      TestModelCommand.class
    })
public final class NodeCommand extends PeerCommand {
  @Override
  void run(PrintWriter out) {
    StartCommand.serve(command);
  }
}
