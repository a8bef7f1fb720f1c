package network.mandala.ledger.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalancePartsTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    // funds, granted balance, reversible; then paid, granted, unconfirmed
    "all is paid,               3800,    0,    0, 3800,    0,    0",
    "only a welcome,            1000, 1000,    0,    0, 1000,    0",
    "some of each,              4800, 1000,    0, 3800, 1000,    0",
    "a part of a grant is held,  300, 1000,    0,    0,  300,    0",
    "a payment is in no block,  6000, 1000, 2000, 3000, 1000, 2000",
    "and is partly used,        1500,    0, 2000,    0,    0, 1500",
    "a grant must cover it,     1800,  300, 2000,    0,    0, 1800",
    "a debt,                    -400,    0,    0,    0,    0,    0",
  })
  void whatIsNeitherGrantedNorUnconfirmedCountsAsPaid(
      String name,
      long funds,
      long grantedBalance,
      long reversible,
      long paid,
      long granted,
      long unconfirmed) {
    assertThat(BalanceParts.of(funds, grantedBalance, reversible))
        .isEqualTo(new BalanceParts(paid, granted, unconfirmed));
  }
}
