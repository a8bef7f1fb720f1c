package network.mandala.admin.migrate;

import java.nio.file.Path;
import network.mandala.cli.agent.EnvironmentFile;
import network.mandala.legacy.InvalidSettings;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints chart values for an older system's variables. */
@Command(
    name = "settings",
    description =
        "Prints chart values for the .env file of a Mandala Node or a fed-ai node. Comments name"
            + " the Secrets to create, and what has no counterpart. No secret is printed.")
final class SettingsCommand implements Runnable {
  private static final int MOST_BYTES = 1 << 20;

  @Mixin private OutputOption output;

  @Parameters(paramLabel = "FILE", description = "The .env file, of at most 1 MiB.")
  private Path file;

  @Override
  public void run() {
    if (file.toFile().length() > MOST_BYTES) {
      throw new Failure(file + " is larger than 1 MiB: name the node's .env file");
    }
    var settings = convert();
    var console = output.console();
    console.answer(settings::valuesFile, settings);
    if (!settings.toCheck().isEmpty() || !settings.secretCommands().isEmpty()) {
      console.progress("Read the comments in these values before you install them.");
    }
  }

  private MigratedSettings convert() {
    try {
      return SettingsConversion.of(EnvironmentFile.read(file))
          .orElseThrow(
              () ->
                  new Failure(
                      file
                          + " sets no variable of a Mandala Node (such as MAINNET_PRIVATE_KEY) or"
                          + " a fed-ai node (such as NODE_ID)"));
    } catch (InvalidSettings e) {
      throw new Failure(
          "correct these variables in %s:\n  %s".formatted(file, String.join("\n  ", e.problems())),
          e);
    }
  }
}
