package network.mandala.peer;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.PeerId;
import network.mandala.peer.config.Assignment;
import network.mandala.peer.config.PeerConfig;
import network.mandala.peer.config.Setting;
import network.mandala.peer.model.ModelChoice;
import network.mandala.peer.model.ServerChoice;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Command;

@Command(
    name = "info",
    description = "Shows the peer's ID, its model, its GPUs, and each setting with its source.",
    modelTransformer = SettingOptions.class)
final class InfoCommand extends PeerCommand {
  @Override
  void run(PrintWriter out) {
    var config = SettingOptions.load(command);
    var base =
        config.findPath(Setting.DATA_DIR).orElseGet(() -> StateFolder.defaultBase(System.getenv()));
    var folder = StateFolder.first(base, config.text(Setting.NODE_ID));
    out.println("RAIS Network, " + command.root().version()[0]);
    out.println(
        "Mode:         "
            + (config.values(Setting.BOOTSTRAP_PEERS).isEmpty() ? "bootstrap" : "client"));
    out.println("State folder: " + folder);
    out.println(
        "Peer ID:      "
            + peerId(
                config.findPath(Setting.KEYPAIR_PATH).orElse(folder.resolve(StateFolder.KEY))));
    out.println("Model:        " + model(config));
    out.println("GPUs:         " + gpus(config));
    out.println();
    for (var setting : Setting.values()) {
      var source = config.source(setting);
      var line = "%-42s %s".formatted(setting.path(), String.join(" ", config.values(setting)));
      out.println(
          source == Assignment.Source.DEFAULT
              ? line.strip()
              : line + " (" + source.name().toLowerCase(Locale.ROOT) + ")");
    }
  }

  private static String peerId(Path keyFile) {
    try {
      return Files.exists(keyFile)
          ? PeerId.of(KeyFile.load(keyFile).publicKey()).text()
          : "none until the first start";
    } catch (IOException e) {
      return "unknown: " + Failure.words(e);
    }
  }

  private static String model(PeerConfig config) {
    try {
      return ModelChoice.load(config)
          .map(
              model ->
                  "%s, %d parameters, %s, a context of %d tokens"
                      .formatted(
                          model.name(),
                          model.header().parameters(),
                          model.header().quantization(),
                          model.contextLength()))
          .orElse("none");
    } catch (Failure e) {
      return e.getMessage().lines().findFirst().orElseThrow();
    }
  }

  private static String gpus(PeerConfig config) {
    try {
      var server = ServerChoice.locate(config);
      if (server.needsImage()) {
        return "unknown until the first start with a model";
      }
      var gpus =
          server.findGpus().stream()
              .map(gpu -> "%s (%s, %s GiB)".formatted(gpu.name(), gpu.vendor(), gpu.memoryGb()))
              .toList();
      return gpus.isEmpty() ? "none" : String.join(", ", gpus);
    } catch (Failure | IOException _) {
      return "unknown without llama-server";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("Interrupted while looking for GPUs", e);
    }
  }
}
