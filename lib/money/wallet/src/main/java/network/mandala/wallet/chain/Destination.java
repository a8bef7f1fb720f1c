package network.mandala.wallet.chain;

import java.util.Arrays;
import java.util.Optional;
import network.mandala.accounting.money.Address;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.PlayAddress;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.PublicKey;
import network.mandala.identity.bsv.PaymentKeys;

/** Where satoshis are sent: an address or a public key. */
public final class Destination {
  private static final int HASH_START = 3;
  private static final int HASH_END = 23;

  private final byte[] script;

  private Destination(byte[] script) {
    this.script = script;
  }

  /**
   * Reads an address (base 58, of the hash of a key) or a public key (66 hexadecimal digits).
   *
   * @throws InvalidChainData if it is neither, or of the other network
   */
  public static Destination parse(String text, Network network) {
    try {
      return of(PublicKey.parse(text));
    } catch (InvalidKey e) {
      return new Destination(script(address(text), network));
    }
  }

  public static Destination of(PublicKey key) {
    return new Destination(PaymentKeys.lockingScript(key));
  }

  /** The address that a locking script pays; empty unless it is P2PKH. */
  public static Optional<String> addressOf(byte[] script, Network network) {
    if (!PublicKeyHash.is(script)) {
      return Optional.empty();
    }
    var play = PlayAddress.find(script);
    if (play.isPresent()) {
      return play;
    }
    var hash = Arrays.copyOfRange(script, HASH_START, HASH_END);
    return Optional.of(Address.of(hash, network).toString());
  }

  /** The locking script. */
  public byte[] script() {
    return script.clone();
  }

  private static byte[] script(Address address, Network network) {
    if ((address.network() == Network.TEST) != (network == Network.TEST)) {
      throw new InvalidChainData("it is an address of the other network");
    }
    return address.lockingScript();
  }

  private static Address address(String text) {
    if (!Address.isWellFormed(text)) {
      throw new InvalidChainData("it is neither an address nor a public key");
    }
    try {
      return Address.parse(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidChainData(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Destination that && Arrays.equals(script, that.script);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(script);
  }
}
