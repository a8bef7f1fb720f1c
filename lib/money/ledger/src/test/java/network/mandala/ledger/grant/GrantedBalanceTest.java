package network.mandala.ledger.grant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.ledger.archive.Row;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantedBalanceTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a voucher is no payment,              pay 500; voucher 700,                        700",
    "charges use grants first,             pay 500; grant 100; charge 60,                40",
    "and then paid money,                  pay 500; grant 100; charge 160; grant 7,       7",
    "a grant that fills a debt is spent,   charge 60; grant 100; pay 500,                40",
    "a released hold changes nothing,      pay 9; charge 9; grant 9; hold 9; hold -9,     9",
    "a deduction takes grants first,       pay 500; grant 100; grant -60,                40",
    "a deduction of paid money does not,   pay 500; grant 100; deduct 60,               100",
    "until the paid money is gone,         pay 50; grant 100; deduct 60,                 90",
    "a reversed payment leaves the grant,  grant 100; pay 500; reverse 2,               100",
    "a reversed voucher leaves the money,  pay 500; voucher 100; reverse 2,               0",
    "a write-off under a hold is a grant,  grant 9; hold 9; charge 9; write-off 9; hold -9, 9",
    "a payment replaces one that left,     pay 9; refund 9; grant 9; reverse 1; pay 12,   9",
    "an earlier refund took paid first,    pay 100; grant 500; refund 300; pay 70,      300",
    "and returns as it was,  pay 900; charge 800; grant 500; refund 300; reverse 4,     500",
    "an earlier funding took a grant,      grant 800; fund 500; pay 70,                 300",
    "and returns as one,     pay 900; charge 900; grant 800; fund 500; reverse 4,       800",
  })
  void followsTheJournal(String name, String steps, long granted) {
    var entries = new ArrayList<Row>();
    var balance = GrantedBalance.START;

    for (var step : steps.split("; ", -1)) {
      var words = step.split(" ", 2);
      entries.add(entry(entries, words[0], Long.parseLong(words[1])));
      balance = balance.after(entries.getLast());
    }

    assertThat(balance.grantedSatoshis()).isEqualTo(granted);
  }

  private static Row entry(List<Row> earlier, String step, long n) {
    long id = earlier.size() + 1L;
    return switch (step) {
      case "pay" -> row(id, "TOP_UP", "payment:", n, 0, -n);
      case "voucher" -> row(id, "TOP_UP", "voucher:", n, 0, -n);
      case "grant" -> row(id, "ADJUSTMENT", "gift", n, 0, 0);
      case "charge" -> row(id, "DEBIT", "debit:", -n, 0, 0);
      case "hold" -> row(id, n > 0 ? "HOLD" : "RELEASE", "hold:", -n, n, 0);
      case "write-off" -> row(id, "WRITE_OFF", "write-off:", n, 0, 0);
      case "deduct" -> row(id, "ADJUSTMENT", "twice", -n, 0, n);
      case "refund" -> row(id, "ADJUSTMENT", "refund:", -n, 0, n);
      case "fund" -> row(id, "FUNDING", "funding:", -n, 0, n);
      case "reverse" -> {
        var wrong = earlier.get((int) n - 1);
        yield row(
            id,
            "REVERSAL",
            "reversal:" + n,
            -wrong.number("tenant_funds"),
            0,
            -wrong.number("node_wallet"));
      }
      default -> throw new IllegalArgumentException(step);
    };
  }

  private static Row row(long id, String kind, String key, long funds, long holds, long wallet) {
    return new Row(
        Map.of(
            "id", Long.toString(id),
            "kind", kind,
            "idempotency_key", key,
            "tenant_funds", Long.toString(funds),
            "holds", Long.toString(holds),
            "node_wallet", Long.toString(wallet)));
  }
}
