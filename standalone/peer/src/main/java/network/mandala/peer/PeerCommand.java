package network.mandala.peer;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import network.mandala.peer.config.InvalidConfig;
import network.mandala.terminal.Failure;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What the peer's commands share: errors begin with "Error: ", as those of the older node do. */
abstract class PeerCommand implements Callable<Integer> {
  @Spec CommandSpec command;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help message and exit.")
  private boolean help;

  @Option(
      names = {"-V", "--version"},
      description = "Print version information and exit.")
  private boolean version;

  abstract void run(PrintWriter out);

  @Override
  public final Integer call() {
    var out = command.commandLine().getOut();
    var err = command.commandLine().getErr();
    try {
      if (version) {
        out.println(command.root().version()[0]);
      } else {
        run(out);
      }
      return ExitCode.OK;
    } catch (InvalidConfig e) {
      e.getMessage()
          .lines()
          .forEach(problem -> err.println("Error: Configuration error: " + problem));
      return ExitCode.USAGE;
    } catch (Failure e) {
      err.println("Error: " + e.getMessage());
      return ExitCode.SOFTWARE;
    } finally {
      out.flush();
      err.flush();
    }
  }
}
