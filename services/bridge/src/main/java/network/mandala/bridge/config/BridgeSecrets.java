package network.mandala.bridge.config;

import java.io.IOException;
import java.util.List;
import network.mandala.bridge.session.SessionKeys;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.database.DatabaseSettings;
import network.mandala.runtime.config.KeyHistory;
import network.mandala.runtime.config.SecretFile;
import network.mandala.wallet.chain.WalletKeys;

/**
 * The bridge's keys and ledger credentials, from mounted files.
 *
 * @param node the installation's identity key
 * @param history all identity keys since the first rotation
 * @param sessions the keys that sign sessions
 */
public record BridgeSecrets(
    WalletKey node, List<WalletKey> history, SessionKeys sessions, DatabaseSettings ledger) {

  public WalletKeys walletKeys() {
    return new WalletKeys(node, history);
  }

  /**
   * @throws IOException that names the file which is missing or empty
   */
  public static BridgeSecrets read(BridgeConfig.Secrets files) throws IOException {
    return new BridgeSecrets(
        WalletKey.parse(SecretFile.read(files.nodeKey())),
        KeyHistory.loadBeside(files.nodeKey()).stream().map(WalletKey::parse).toList(),
        SessionKeys.parse(SecretFile.read(files.sessionKeys())),
        new DatabaseSettings(
                SecretFile.read(files.ledger().resolve("url")),
                SecretFile.read(files.ledger().resolve("user")),
                SecretFile.read(files.ledger().resolve("password")),
                files.connections())
            .withCaFrom(files.ledger()));
  }
}
