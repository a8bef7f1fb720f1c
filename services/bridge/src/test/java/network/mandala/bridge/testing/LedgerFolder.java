package network.mandala.bridge.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import network.mandala.ledger.database.DatabaseSettings;

/** What our programs read of the ledger's database, as a pod mounts it. */
public final class LedgerFolder {
  private static final String USER = "program";

  private LedgerFolder() {}

  /**
   * Writes the files url, user and password.
   *
   * @param database as root of the tests' MySQL
   * @return where they are
   */
  public static Path write(Path parent, DatabaseSettings database) throws IOException {
    createUser(database);
    var folder = Files.createDirectories(parent.resolve("ledger"));
    Files.writeString(folder.resolve("url"), database.jdbcUrl() + "?allowPublicKeyRetrieval=true");
    Files.writeString(folder.resolve("user"), USER);
    Files.writeString(folder.resolve("password"), USER);
    return folder;
  }

  /** Our programs take no empty password, which root has. */
  private static void createUser(DatabaseSettings database) throws IOException {
    try (var connection =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        var statement = connection.createStatement()) {
      statement.execute("create user if not exists " + USER + " identified by '" + USER + "'");
      statement.execute("grant all on *.* to " + USER);
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }
}
