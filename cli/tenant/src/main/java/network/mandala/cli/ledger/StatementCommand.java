package network.mandala.cli.ledger;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.connection.Target;
import network.mandala.cli.console.RowsOption;
import network.mandala.tenant.api.request.StatementFormat;
import network.mandala.tenant.api.view.StatementView;
import network.mandala.tenant.service.StatementViews;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a month of one project, or of all. */
@Command(
    name = "statement",
    description =
        "Sums up a month of a project, or of the whole installation. With --file, it writes a statement to print.")
final class StatementCommand implements Runnable {
  @Mixin private RowsOption rows;
  @Mixin private LedgerTargetOption ledger;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROJECT",
      description = "The project's name or ID (default: all, with the provider's kubeconfig).")
  private String project;

  @Option(
      names = "--month",
      paramLabel = "MONTH",
      description = "Such as 2026-03, in UTC (default: this month).")
  private String month;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description =
          "Write the project's statement to a page to print (NAME.html), or to a spreadsheet with each day's quantities (NAME.csv).")
  private Path file;

  /** The answer after a file was written. */
  record Written(String file) {}

  @Override
  public void run() {
    if (file == null) {
      show();
    } else {
      write();
    }
  }

  private void write() {
    if (project == null) {
      throw new Failure(
          "name a project: --file writes the statement of one project, and -o csv prints that of all");
    }
    var format =
        Stream.of(StatementFormat.values())
            .filter(one -> file.toString().toLowerCase(Locale.ROOT).endsWith("." + one))
            .findFirst()
            .orElseThrow(() -> new Failure("the name after --file must end in .html or .csv"));
    ledger.use(
        at -> {
          var content = at.project(project).statements().statementFile(month, format).content();
          try {
            // Without a byte order mark, Excel does not read a file as UTF-8.
            Files.writeString(file, format == StatementFormat.CSV ? "\uFEFF" + content : content);
          } catch (IOException e) {
            throw new Failure("cannot write " + file + ": " + e.getMessage(), e);
          }
          var written = new Written(file.toString());
          rows.answer(Written.class, List.of(written), () -> "wrote " + file, written);
        });
  }

  private void show() {
    ledger.use(
        at -> {
          var view =
              project == null
                  ? ofInstallation(at)
                  : at.project(project).statements().statement(month);
          rows.answer(
              StatementRow.class, StatementRow.of(view), () -> StatementText.of(view), view);
        });
  }

  private StatementView ofInstallation(Target at) {
    if (!(at instanceof Target.Cluster cluster)) {
      throw new Failure(
          "name a project: the statement of all projects needs the provider's kubeconfig");
    }
    var now = Clock.systemUTC().instant();
    var wanted = StatementViews.month(month, now);
    return cluster.installation().statement(wanted, now);
  }
}
