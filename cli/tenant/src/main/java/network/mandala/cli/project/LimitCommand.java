package network.mandala.cli.project;

import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.tenant.api.view.LimitView;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The most that a project spends in a day. */
@Command(
    name = "limit",
    description =
        "Shows or sets the daily spending limit. At the limit, workloads and paid model calls stop until 00:00 UTC, and data is kept.")
final class LimitCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private LedgerTargetOption target;
  @Mixin private ProjectParameter project;
  @ArgGroup private Change change;

  private static final class Change {
    @Option(
        names = "--per-day",
        paramLabel = "SATOSHIS",
        required = true,
        description = "The new limit; at least 1.")
    private Long satoshisPerDay;

    @Option(names = "--clear", required = true, description = "Remove the limit.")
    private boolean clear;
  }

  @Override
  public void run() {
    target.use(
        at -> {
          var limits = at.project(project.name()).limits();
          var limit =
              change == null
                  ? limits.limit()
                  : limits.setLimit(change.clear ? null : change.satoshisPerDay);
          output.console().answer(() -> text(limit), limit);
        });
  }

  static String text(LimitView limit) {
    if (limit.satoshisPerDay() == null) {
      return "%d satoshis spent today (UTC); there is no limit: set one with --per-day SATOSHIS"
          .formatted(limit.spentTodaySatoshis());
    }
    return "%d of %d satoshis spent today (UTC)%s"
        .formatted(
            limit.spentTodaySatoshis(),
            limit.satoshisPerDay(),
            limit.reached()
                ? "\nthe limit is reached: the project is stopped until 00:00 UTC, or until you raise it with --per-day"
                : "");
  }
}
