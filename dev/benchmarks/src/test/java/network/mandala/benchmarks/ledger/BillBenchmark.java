package network.mandala.benchmarks.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import network.mandala.accounting.cost.CostItem;
import network.mandala.accounting.cost.CostPart;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.accounting.usage.Reading;
import network.mandala.accounting.usage.Window;
import network.mandala.ledger.debit.DebitWindow;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.ledger.testing.PastLedger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A month's bill of 10 and of 100 agents. It reads sums by day, so one charge a day fills it. */
class BillBenchmark {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final int DAYS = 31;
  private static final int RUNS = 51;
  private static final List<Integer> SIZES = List.of(10, 100);
  private static final List<CostPart> PARTS =
      List.of(CostPart.PROGRAM, CostPart.DATABASES, CostPart.DISKS, CostPart.TRAFFIC);

  @RegisterExtension static final MySqlServer mysql = MySqlServer.alone();

  @Test
  void aBillNamesEveryAgent() {
    try (var past = new PastLedger(mysql.settings())) {
      var projects = Load.of(past.at(START), SIZES.size()).projects();
      for (int i = 0; i < SIZES.size(); i++) {
        chargeMonth(past, projects.get(i), SIZES.get(i));
      }
      for (int i = 0; i < SIZES.size(); i++) {
        System.out.printf(
            Locale.ROOT,
            "a month's bill of %d agents: median %.1f ms%n",
            SIZES.get(i),
            medianNanos(past, projects.get(i), SIZES.get(i)) / 1e6);
      }
    }
  }

  private static void chargeMonth(PastLedger past, String project, int agents) {
    var weights = new HashMap<CostItem, Long>();
    for (int agent = 0; agent < agents; agent++) {
      for (var part : PARTS) {
        weights.put(new CostItem("agent-" + agent, part), 1L);
      }
    }
    var cpu = MeterItem.of(Meter.CPU);
    for (int day = 0; day < DAYS; day++) {
      var window = new Window(START.plus(Duration.ofDays(day)), Duration.ofMinutes(5));
      var readings = List.of(Reading.of(cpu, Meter.CPU.divisor()));
      past.at(window.end())
          .debits(Load.NODE_KEY)
          .charge(List.of(new DebitWindow(project, window, readings, Map.of(cpu, weights))));
    }
  }

  private static long medianNanos(PastLedger past, String project, int agents) {
    var first = LocalDate.ofInstant(START, ZoneOffset.UTC);
    return LongStream.range(0, RUNS)
        .map(
            _ -> {
              long started = System.nanoTime();
              var bill = past.ledger().costs().ofProject(project, first, first.plusDays(DAYS - 1));
              long nanos = System.nanoTime() - started;
              assertThat(bill.agents()).hasSize(agents);
              return nanos;
            })
        .sorted()
        .toArray()[RUNS / 2];
  }
}
