package network.mandala.billing.config;

import java.io.IOException;
import network.mandala.runtime.config.SecretFile;

/**
 * The ledger's credentials and signing key, from mounted files.
 *
 * @param url of the database, JDBC
 * @param nodeKey hexadecimal
 */
public record LedgerSecrets(String url, String user, String password, String nodeKey) {

  /**
   * @throws IOException that names the file which is missing or empty
   */
  public static LedgerSecrets read(BillingConfig.LedgerFiles files) throws IOException {
    return new LedgerSecrets(
        SecretFile.read(files.folder().resolve("url")),
        SecretFile.read(files.folder().resolve("user")),
        SecretFile.read(files.folder().resolve("password")),
        SecretFile.read(files.keyFile()));
  }

  @Override
  public String toString() {
    return "LedgerSecrets[user=" + user + "]";
  }
}
