package network.mandala.cli.database;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Goes back to a copy. */
@Command(
    name = "restore",
    description = "Restores a database from a backup. Later changes are lost.")
final class RestoreCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TargetOption target;
  @Mixin private DatabaseReference reference;

  @Option(
      names = "--from",
      required = true,
      paramLabel = "NAME",
      description = "The backup, as 'mandala database list' names it.")
  private String from;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      confirmation.require(
          "Restore %s of agent %s in project %s from %s, and lose all later changes?"
              .formatted(reference.engine().word(), reference.agent(), reference.project(), from));
      new DatabaseRequests(at.project(reference.project()), reference, console)
          .restore(from)
          .forEach(note -> console.progress("note: " + note));
      console.answer(
          () ->
              "%s of %s is restored from %s"
                  .formatted(reference.engine().word(), reference.agent(), from),
          Map.of("restored", from));
    }
  }
}
