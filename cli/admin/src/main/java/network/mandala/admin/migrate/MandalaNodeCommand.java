package network.mandala.admin.migrate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mandala.admin.migrate.ImportReport.Result;
import network.mandala.cli.connection.KubeconfigOption;
import network.mandala.cli.connection.NamespaceOption;
import network.mandala.cli.console.DurationConverter;
import network.mandala.crds.project.PodSecurity;
import network.mandala.runtime.Pause;
import network.mandala.tenant.kubeconfig.LedgerAccess;
import network.mandala.tenant.kubeconfig.LedgerFailure;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Imports the database of a Mandala Node. */
@Command(
    name = "mandala-node",
    description =
        "Imports the projects of a Mandala Node under their old IDs, with admins, balances, domains,"
            + " keys and variables. Run again, it finishes what is missing and books nothing twice.")
final class MandalaNodeCommand implements Runnable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  @Mixin private OutputOption output;
  @Mixin private KubeconfigOption kubeconfig;
  @Mixin private NamespaceOption namespace;

  @Option(
      names = "--database",
      required = true,
      paramLabel = "URL",
      description =
          "The old database, which is only read: mysql://USER:PASSWORD@HOST:PORT/DATABASE. The"
              + " password may be in $MYSQL_PWD instead.")
  private String database;

  @Option(names = "--dry-run", description = "Show what would be imported, and change nothing.")
  private boolean dryRun;

  @Option(
      names = "--only",
      paramLabel = "ID",
      split = ",",
      description = "Import only these projects.")
  private List<String> only = new ArrayList<>();

  @Option(
      names = "--allow-root",
      description = "Let these projects run images as root, as the Mandala Node did.")
  private boolean allowRoot;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      defaultValue = "5m",
      converter = DurationConverter.class,
      description = "How long the operator may take to prepare a project (default 5m).")
  private Duration timeout;

  @Override
  public void run() {
    var rows = chosen(JdbiSource.load(SourceAddress.parse(database, System.getenv())));
    var console = output.console();
    ImportReport report;
    try (var client = kubeconfig.client();
        var access = LedgerAccess.open(client, namespace.name())) {
      var target = new ImportTarget(client, access.ledger(), access.actor());
      var plan = ImportPlan.of(rows, target);
      if (!dryRun) {
        apply(plan.toImport(), target, console);
      }
      report = new ImportReport(dryRun, plan.lines());
    } catch (RuntimeException e) {
      throw LedgerFailure.inWords(e);
    }
    console.answer(report::text, report);
    if (report.count(Result.REFUSE) > 0) {
      throw new Failure(
          "%d of %d projects cannot be imported: correct what their notes say, and run this again"
              .formatted(report.count(Result.REFUSE), rows.size()));
    }
  }

  private List<SourceRow> chosen(List<SourceRow> all) {
    var missing = new ArrayList<>(only);
    all.forEach(row -> missing.removeIf(row.uuid()::equals));
    if (!missing.isEmpty()) {
      throw new Failure("--only: the database has no project " + String.join(", ", missing));
    }
    return all.stream().filter(row -> only.isEmpty() || only.contains(row.uuid())).toList();
  }

  /** Starts all first, so that the operator prepares them in parallel. */
  private void apply(List<SourceProject> projects, ImportTarget target, Console console) {
    var podSecurity = allowRoot ? PodSecurity.BASELINE : PodSecurity.RESTRICTED;
    projects.forEach(project -> target.start(project, podSecurity));
    for (var project : projects) {
      target.complete(project, awaitNamespace(project, target));
      console.progress("imported " + project.id());
    }
  }

  private String awaitNamespace(SourceProject project, ImportTarget target) {
    long end = System.nanoTime() + timeout.toNanos();
    var prepared = target.findPrepared(project.id());
    while (prepared.isEmpty() && System.nanoTime() - end < 0) {
      Pause.sleepOrThrow(
          POLL_INTERVAL,
          () -> new Failure("the import was interrupted: run this again to finish it"));
      prepared = target.findPrepared(project.id());
    }
    return prepared.orElseThrow(
        () ->
            new Failure(
                ("the operator has not prepared project %1$s: see 'kubectl describe project %1$s',"
                        + " then run this again to finish the import")
                    .formatted(project.id())));
  }
}
