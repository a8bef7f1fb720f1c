package network.mandala.cli;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Map;
import network.mandala.crds.testing.TestResources;
import network.mandala.ledger.database.DatabaseSettings;

/** Builds the Secret through which a provider's commands find the ledger. */
public final class TestLedgerSecret {
  private TestLedgerSecret() {}

  public static Secret of(String namespace, DatabaseSettings mysql) {
    var text = Map.of("url", mysql.jdbcUrl(), "user", mysql.user(), "password", mysql.password());
    return TestResources.secret(namespace, "mandala-ledger", text);
  }
}
