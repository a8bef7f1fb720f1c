package network.mandala.cli.database;

import java.util.List;
import java.util.concurrent.Callable;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.exec.StreamCopier;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Opens a database's own client. */
@Command(
    name = "shell",
    description =
        "Opens psql, mysql, mongosh or redis-cli on a database. Nothing has to be installed here.")
final class ShellCommand implements Callable<Integer> {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private DatabaseReference reference;

  @Parameters(index = "2..*", paramLabel = "ARGUMENT", description = "For that program, after --.")
  private List<String> arguments = List.of();

  @Override
  public Integer call() {
    var console = output.console();
    try (var at = target.open();
        var pod =
            new DatabaseRequests(at.project(reference.project()), reference, console).tools()) {
      return pod.await(console, reference.timeout())
          .run(DatabaseRequests.tool("shell", arguments), StreamCopier.hasTerminal(), console);
    }
  }
}
