package network.mandala.cli.key;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.accounting.money.Satoshis;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.connection.ProjectNames;
import network.mandala.cli.connection.Target;
import network.mandala.cli.ledger.SatoshisConverter;
import network.mandala.kubernetes.tenant.ProjectAddress;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a key. */
@Command(
    name = "create",
    description = "Creates an API key and prints it once. It cannot be shown again.",
    mixinStandardHelpOptions = true)
final class CreateCommand implements Runnable {
  private static final Pattern URL = Pattern.compile("https?://([a-z0-9-]+)\\.([a-z0-9-]+)\\..+");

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
                    .formatted(made.expiresAt(), made.id(), project));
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
    return agents.stream().map(agent -> withProjectId(agent, own)).toList();
  }

  private String withProjectId(String agent, ProjectNames own) {
    var url = URL.matcher(agent);
    if (url.matches()) {
      var meant = url.group(2) + "/" + url.group(1);
      output
          .console()
          .progress(
              "--agent %s means %s; a custom domain does not work here".formatted(agent, meant));
      return meant;
    }
    int slash = agent.lastIndexOf('/');
    if (slash < 1) {
      return agent;
    }
    var named = agent.substring(0, slash);
    var ids = own.idsOf(named);
    if (ids.size() > 1) {
      throw new Failure(
          "several of your projects are called %s; give --agent one of their IDs: %s"
              .formatted(named, String.join(", ", ids)));
    }
    if (ids.isEmpty()) {
      if (!ProjectAddress.isLabel(named)) {
        output
            .console()
            .progress(
                "warning: your key or token has no project %1$s, so --agent %2$s means the agent whose host begins with '%3$s.%1$s.', whoever owns it. Compare that with the agent's URL"
                    .formatted(named, agent, agent.substring(slash + 1)));
      }
      return agent;
    }
    var id = ids.getFirst();
    if (!id.equals(named)) {
      if (ProjectAddress.isLabel(named)) {
        throw new Failure(
            "%s is the name of your project %s, and may be another project's address: give --agent the agent's URL"
                .formatted(named, id));
      }
      output
          .console()
          .progress(
              "--agent %s means your project %s; for another tenant's agent, give its URL"
                  .formatted(agent, id));
    }
    return id + agent.substring(slash);
  }
}
