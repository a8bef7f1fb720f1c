package network.mandala.peer;

import java.io.PrintWriter;
import network.mandala.peer.config.Setting;
import network.mandala.peer.model.ModelChoice;
import network.mandala.peer.model.ServerChoice;
import picocli.CommandLine.Command;

@Command(
    name = "validate",
    description =
        "Checks the settings and the model's header, and looks for llama-server. Starts nothing.",
    modelTransformer = SettingOptions.class)
final class ValidateCommand extends PeerCommand {
  @Override
  void run(PrintWriter out) {
    var config = SettingOptions.load(command);
    config
        .unknownVariables()
        .forEach(name -> out.println("The variable " + name + " is no setting, and is ignored."));
    if (ModelChoice.load(config).isPresent()) {
      ServerChoice.locate(config);
    } else {
      out.println(
          "There is no model at "
              + config.text(Setting.MODEL_PATH)
              + ": the peer would only relay messages.");
    }
    out.println("Configuration is valid.");
  }
}
