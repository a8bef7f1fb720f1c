package network.mandala.ledger.journal;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.ledger.account.Amounts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalancePartsTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    // payments, grants, vouchers, usage, reversible; then paid, granted, unconfirmed
    "all is paid,               5000,    0,   0, 1200,    0, 3800,    0,    0",
    "only a welcome,               0, 1000,   0,    0,    0,    0, 1000,    0",
    "usage takes paid first,    5000, 1000,   0, 1200,    0, 3800, 1000,    0",
    "usage reaches the grant,    500, 1000,   0, 1200,    0,    0,  300,    0",
    "a voucher is no payment,    500,    0, 700,    0,    0,  500,  700,    0",
    "the provider took some,    5000, -400,   0,    0,    0, 4600,    0,    0",
    "a voucher taken back,      5000, -700, 700,    0,    0, 5000,    0,    0",
    "a payment is in no block,  5000, 1000,   0,    0, 2000, 3000, 1000, 2000",
    "and is partly used,        2000,    0,   0,  500, 2000,    0,    0, 1500",
    "a debt,                     100,    0,   0,  500,    0,    0,    0,    0",
  })
  void onlyWhatWasPaidAndIsLeftCountsAsPaid(
      String name,
      long payments,
      long grants,
      long vouchers,
      long usage,
      long reversible,
      long paid,
      long granted,
      long unconfirmed) {
    long balance = payments + grants + vouchers - usage;
    var account = new Amounts(balance, 0, usage, 0, -payments - vouchers, -grants);

    assertThat(BalanceParts.of(account, vouchers, reversible))
        .isEqualTo(new BalanceParts(paid, granted, unconfirmed));
  }
}
