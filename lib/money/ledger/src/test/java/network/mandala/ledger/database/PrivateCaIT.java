package network.mandala.ledger.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateCaIT {

  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @TempDir Path folder;

  @Test
  void migratesAndConnectsWithABundleThatHasTheCa() throws IOException {
    Files.writeString(
        folder.resolve("ca.crt"),
        mysql.certificate("client-cert.pem") + mysql.certificate("ca.pem"));

    try (var database = LedgerDatabase.open(settings("VERIFY_CA").withCaFrom(folder))) {
      database.migrate();
      assertThat(database.isReachable()).isTrue();
    }
  }

  @Test
  void rejectsTheServerWithoutItsCa() throws IOException {
    assertRejected(settings("VERIFY_CA").withCaFrom(folder), "trust anchors");
    assertRejected(
        settings("VERIFY_CA").withCa(mysql.certificate("client-cert.pem")), "trust anchors");
  }

  @Test
  void stillVerifiesTheHostName() throws IOException {
    assertRejected(settings("VERIFY_IDENTITY").withCa(mysql.certificate("ca.pem")), "identity");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "not a certificate"})
  void namesTheValueOfAnInvalidCa(String pem) {
    assertThatThrownBy(() -> settings("VERIFY_CA").withCa(pem))
        .hasMessageContaining("ledger.database.caSecret");
  }

  private static void assertRejected(DatabaseSettings settings, String reason) {
    try (var database = LedgerDatabase.open(settings)) {
      assertThatThrownBy(database::migrate).hasStackTraceContaining(reason);
    }
  }

  private static DatabaseSettings settings(String sslMode) {
    return new DatabaseSettings(mysql.settings().jdbcUrl() + "?sslMode=" + sslMode, "root", "", 1);
  }
}
