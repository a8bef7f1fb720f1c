package network.mandala.cli.key;

import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.project.ProjectOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Keeps a key that would end with its maker. */
@Command(
    name = "adopt",
    description =
        "Makes you, an owner, the parent of a key, so that it outlasts the member or token that made it.")
final class AdoptCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private LedgerTargetOption ledger;
  @Mixin private ProjectOption project;

  @Parameters(paramLabel = "ID", description = "The number of the key, from 'mandala key list'.")
  private long id;

  @Override
  public void run() {
    ledger.use(
        at -> {
          var key = at.project(project.name()).credentials().adoptKey(id);
          output
              .console()
              .answer(
                  () ->
                      "key %d (%s) is yours, and lasts while you are an owner or admin"
                          .formatted(id, key.key()),
                  key);
        });
  }
}
