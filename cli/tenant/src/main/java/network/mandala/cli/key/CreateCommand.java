package network.mandala.cli.key;

import java.time.Duration;
import java.util.List;
import network.mandala.accounting.money.Satoshis;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.connection.ProjectNames;
import network.mandala.cli.connection.Target;
import network.mandala.cli.ledger.SatoshisConverter;
import network.mandala.terminal.OutputOption;
import network.mandala.text.ShellWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a key. */
@Command(
    name = "create",
    description = "Creates an API key and prints it once. It cannot be shown again.")
final class CreateCommand implements Runnable {

  @Mixin private OutputOption output;
  @Mixin private LedgerTargetOption ledger;

  @Option(
      names = {"-p", "--project"},
      required = true,
      paramLabel = "PROJECT",
      description = "Name or id of the project that pays (default: $MANDALA_PROJECT).")
  private String project;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = "",
      description =
          "Label for the key. With an agent's name, its paid calls count as that agent's cost.")
  private String name;

  @Option(
      names = "--budget",
      paramLabel = "SATOSHIS",
      converter = SatoshisConverter.class,
      description = "Spending limit per calendar month, UTC (default: the project's balance).")
  private Satoshis budget = Satoshis.ZERO;

  @Option(
      names = "--requests-per-minute",
      paramLabel = "COUNT",
      description = "Maximum calls per minute (default: unlimited).")
  private int perMinute;

  @Option(
      names = "--expires",
      paramLabel = "DURATION",
      description = "Lifetime, such as 90d, 12h (default: until it is revoked).")
  private Duration lifetime;

  @Option(
      names = "--max-price",
      paramLabel = "SATOSHIS",
      converter = SatoshisConverter.class,
      description =
          "Make a key that pays calls of agents, each up to this price. It cannot call models.")
  private Satoshis maxPrice;

  /** Null without one: an older bridge refuses even an empty list. */
  @Option(
      names = "--agent",
      paramLabel = "PROJECT/NAME",
      description = "With --max-price: pay only this agent; may be repeated (default: any).")
  private List<String> agents;

  @Override
  public void run() {

    ledger.use(
        at -> {
          var made =
              at.project(project)
                  .credentials()
                  .createKey(
                      name,
                      budget.value(),
                      perMinute,
                      lifetime == null ? null : lifetime.toSeconds(),
                      maxPrice == null ? null : maxPrice.value(),
                      agentsAt(at));
          var console = output.console();
          console.progress(
              "key %d of project %s: keep it, it is not shown again; 'mandala key revoke %d' revokes it"
                  .formatted(made.id(), project, made.id()));
          if (made.parent() != null && made.parent().startsWith("token:")) {
            console.progress(
                "it ends with your token, at %s or earlier: an owner keeps it with 'mandala key adopt %d --project %s'"
                    .formatted(made.expiresAt(), made.id(), ShellWords.quote(project)));
          }
          console.answer(made::key, made);
        });
  }

  /** A bridge knows projects by their IDs and addresses, but not by the names that members use. */
  private List<String> agentsAt(Target at) {
    if (agents == null || at instanceof Target.Cluster) {
      return agents;
    }
    var own = ProjectNames.load(at);
    var payees = agents.stream().map(agent -> Payee.resolve(agent, own)).toList();
    payees.forEach(payee -> payee.note().ifPresent(output.console()::progress));
    return payees.stream().map(Payee::agent).toList();
  }
}
