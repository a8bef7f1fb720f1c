package network.mandala.operator.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.ledger.database.DatabaseSettings;

/** Makes what the chart installs beside the operator. */
public final class TestInstallation {
  private TestInstallation() {}

  /** Writes the ledger's Secret as it is mounted, and returns its folder. */
  public static Path ledgerSecret(Path parent, DatabaseSettings mysql) throws IOException {
    var secret = Files.createDirectory(parent.resolve("ledger"));
    // A Secret that was made by hand often ends with a line break.
    Files.writeString(secret.resolve("url"), mysql.jdbcUrl() + "\n");
    Files.writeString(secret.resolve("user"), mysql.user());
    Files.writeString(secret.resolve("password"), mysql.password());
    return secret;
  }
}
