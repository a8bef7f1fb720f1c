package network.mandala.ledger.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;

class TransactionsTest {
  @Test
  void theLastFailureCarriesTheEarlierOnes() {
    ConnectionFactory deadlocking =
        () -> {
          throw new SQLException("deadlock", "40001", 1213);
        };
    var transactions = new Transactions(Jdbi.create(deadlocking), () -> {});

    assertThatThrownBy(() -> transactions.run(tx -> tx.execute("do 1")))
        .isInstanceOf(LedgerUnavailable.class)
        .satisfies(failure -> assertThat(failure.getSuppressed()).hasSize(5));
  }
}
