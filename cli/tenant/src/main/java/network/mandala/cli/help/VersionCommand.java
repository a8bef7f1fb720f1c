package network.mandala.cli.help;

import java.util.Map;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The same as {@code --version}. */
@Command(name = "version", description = "Shows the version of this command line.")
public final class VersionCommand implements Runnable {
  @Spec private CommandSpec command;
  @Mixin private OutputOption output;

  @Override
  public void run() {
    var line = command.root().version()[0];
    output.console().answer(() -> line, Map.of("version", line.substring(line.indexOf(' ') + 1)));
  }
}
