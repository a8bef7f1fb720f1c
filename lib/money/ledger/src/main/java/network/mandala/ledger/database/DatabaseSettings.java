package network.mandala.ledger.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where the ledger's MySQL is.
 *
 * @param jdbcUrl {@code jdbc:mysql://host:3306/mandala}; parameters that the ledger needs are added
 * @param user whose rights are in docs/reference/ledger.md
 * @param password never logged
 * @param maxConnections most connections of this process, at least 1
 */
public record DatabaseSettings(String jdbcUrl, String user, String password, int maxConnections) {
  public DatabaseSettings {
    if (!jdbcUrl.startsWith("jdbc:mysql:")) {
      throw new IllegalArgumentException(
          "the ledger's url must begin with jdbc:mysql:, as in "
              + "jdbc:mysql://host:3306/mandala");
    }
    if (maxConnections < 1) {
      throw new IllegalArgumentException(
          "the ledger needs at least 1 connection, was " + maxConnections);
    }
  }

  /** Trusts only these PEM certificates. The URL's {@code sslMode} decides what is verified. */
  public DatabaseSettings withCa(String pem) {
    var url = jdbcUrl + (jdbcUrl.contains("?") ? "&" : "?") + TrustStoreFile.write(pem);
    return new DatabaseSettings(url, user, password, maxConnections);
  }

  /** Trusts only the folder's {@code ca.crt}, if it has one. */
  public DatabaseSettings withCaFrom(Path folder) throws IOException {
    var file = folder.resolve("ca.crt");
    return Files.exists(file) ? withCa(Files.readString(file)) : this;
  }

  @Override
  public String toString() {
    return "DatabaseSettings[user=" + user + ", maxConnections=" + maxConnections + "]";
  }
}
