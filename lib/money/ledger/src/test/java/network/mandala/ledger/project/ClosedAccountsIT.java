package network.mandala.ledger.project;

import static network.mandala.ledger.Fixtures.NOON;
import static network.mandala.ledger.Fixtures.openAtVersion;
import static network.mandala.ledger.Fixtures.registered;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.accounting.money.Network;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The API keys and tokens of a deleted project never work again. */
class ClosedAccountsIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private Ledger ledger;
  private String deleted;
  private String other;

  @BeforeEach
  void fillAnEarlierLedger() {
    ledger = openAtVersion(mysql.another(), 33);
    deleted = withKeyAndToken("deleted");
    other = withKeyAndToken("other");
  }

  @Test
  void closingRevokesThem() {
    ledger.database().migrate();

    ledger.projects().close(deleted, NOON);

    assertThat(ownersOfUnrevokedCredentials()).containsExactly(other, other);
  }

  @Test
  void theMigrationRevokesThoseOfAccountsThatWereClosedBefore() {
    closeAsAnEarlierRelease();

    ledger.database().migrate();

    assertThat(ownersOfUnrevokedCredentials()).containsExactly(other, other);
  }

  @Test
  void reopeningRevokesThoseThatAnEarlierReleaseLeftAndSparesAnOpenAccount() {
    ledger.database().migrate();
    closeAsAnEarlierRelease();

    ledger.projects().reopen(deleted);
    ledger.projects().reopen(other);

    assertThat(ledger.projects().findConflict(deleted, Network.TEST)).isEmpty();
    assertThat(ownersOfUnrevokedCredentials()).containsExactly(other, other);
  }

  private String withKeyAndToken(String name) {
    var id = registered(ledger, name);
    execute(
        "insert into api_key (project_id, hash, hint, name, per_minute, budget, created_at) values (?, random_bytes(32), '', '', 0, 0, now())",
        id);
    execute(
        "insert into bridge_token (hash, project_id, name, role, created_by, created_at, expires_at)"
            + " values (random_bytes(32), ?, '', 'ADMIN', '', now(), '2200-01-01')",
        id);
    return id;
  }

  private void closeAsAnEarlierRelease() {
    execute("update project set closed_at = now() where project_id = ?", deleted);
  }

  private void execute(String sql, String projectId) {
    ledger.database().inTransaction(tx -> tx.execute(sql, projectId));
  }

  private List<String> ownersOfUnrevokedCredentials() {
    var sql =
        "select project_id from api_key where revoked_at is null"
            + " union all select project_id from bridge_token where not revoked";
    return ledger.database().read(handle -> handle.createQuery(sql).mapTo(String.class).list());
  }
}
