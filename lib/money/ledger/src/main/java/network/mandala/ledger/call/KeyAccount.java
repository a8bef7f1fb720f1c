package network.mandala.ledger.call;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import network.mandala.accounting.money.Network;
import network.mandala.identity.PublicKey;
import network.mandala.identity.Sha256;

/**
 * The credit of an identity key that pays calls from its wallet. The ledger keeps it as a closed
 * project, so that it is audited, archived and reported like any balance, and never metered.
 */
public record KeyAccount(PublicKey identity, Network network) {
  /** No project's name or ID has a colon. */
  private static final String PREFIX = "key:";

  private static final String ON_TESTNET = ":test";
  private static final int ID_BYTES = 30;

  public static boolean isId(String accountId) {
    return accountId.startsWith(PREFIX);
  }

  /** A hash, because an identity key is longer than an ID may be. */
  public String id() {
    var hash = Sha256.of(name().getBytes(StandardCharsets.US_ASCII));
    return PREFIX + HexFormat.of().formatHex(hash, 0, ID_BYTES);
  }

  /** As statements and {@code mandala ledger} know it. */
  public String name() {
    return PREFIX + identity.hex() + (network == Network.TEST ? ON_TESTNET : "");
  }

  /** The caller of a receipt, for the name of any account. */
  static String callerOf(String accountName) {
    return isId(accountName) ? accountName.replace(ON_TESTNET, "") : "project:" + accountName;
  }
}
