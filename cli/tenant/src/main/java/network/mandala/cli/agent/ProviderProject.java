package network.mandala.cli.agent;

import java.time.Duration;
import java.util.Map;
import network.mandala.cli.connection.Target;
import network.mandala.cli.project.ProjectWaiter;
import network.mandala.identity.HexId;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/** The project that a push or a move needs at a provider where a person may be new. */
final class ProviderProject {
  private ProviderProject() {}

  /** Finds or creates it, and fails with how to top up if it has no funds. Returns its ID. */
  static String prepare(Target at, String name, Duration timeout, Console console) {
    var project =
        HexId.isValid(name)
            ? at.project(name).projects().get()
            : at.api().createProject(name, Map.of());
    var id = new ProjectWaiter(at, console).awaitReady(project, timeout).getMetadata().getName();
    long balanceSatoshis = at.project(id).billing().balance().balanceSatoshis();
    if (balanceSatoshis < 1) {
      throw new Failure(
          ("project %s has %d satoshis there. Top it up with a BSV wallet that holds your key"
                  + " (POST %s/api/v1/project/%s/pay, as 'cars project topup' does), or ask the"
                  + " provider to run 'mandala ledger credit %s AMOUNT'. Then try again")
              .formatted(name, balanceSatoshis, at.url(), id, id));
    }
    console.progress("project %s (%s) has %d satoshis".formatted(name, id, balanceSatoshis));
    return id;
  }
}
