package network.mandala.cli.ledger;

import java.time.Clock;
import java.util.List;
import network.mandala.accounting.price.PriceListJson;
import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.console.RowsOption;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows price lists. */
@Command(
    name = "prices",
    description =
        "Shows the current price list, or its history. The chart's value 'prices' sets it.")
final class PricesCommand implements Runnable {
  @Spec private CommandSpec command;
  @Mixin private RowsOption rows;
  @Mixin private LedgerTargetOption ledger;

  @Parameters(
      arity = "0..1",
      paramLabel = "history",
      description = "history: all lists, the oldest first.")
  private Which which;

  /** Which lists. */
  enum Which {
    HISTORY
  }

  @Override
  public void run() {
    ledger.use(
        at -> {
          var history =
              at
                  .projectOrAny(DefaultProject.find(command).orElse(""))
                  .billing()
                  .priceHistory()
                  .stream()
                  .map(PriceListJson::read)
                  .toList();
          var now = Clock.systemUTC().instant();
          var lists =
              which == Which.HISTORY
                  ? history
                  : List.of(
                      history.reversed().stream()
                          .filter(list -> !list.effectiveFrom().isAfter(now))
                          .findFirst()
                          .orElseThrow(
                              () ->
                                  new Failure(
                                      "there is no price list yet: billing publishes the chart's prices at its start")));
          var views = lists.stream().flatMap(PriceView::of).toList();
          rows.answer(PriceView.class, views, () -> PriceView.table(views));
        });
  }
}
