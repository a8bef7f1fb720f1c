package network.mandala.cli.database;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Makes a new password. */
@Command(
    name = "rotate",
    description = "Rotates a database's password, and restarts the agents that use it.")
final class RotateCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private DatabaseReference reference;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var answered =
          new DatabaseRequests(at.project(reference.project()), reference, console).rotate();
      console.answer(
          () ->
              "%s of %s has a new password, in Secret %s; the pods that use it are restarting"
                  .formatted(reference.engine().word(), reference.agent(), answered.secret()),
          Map.of("secret", answered.secret()));
    }
  }
}
