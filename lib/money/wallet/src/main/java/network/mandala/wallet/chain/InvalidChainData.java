package network.mandala.wallet.chain;

/** Malformed or invalid blockchain data. */
public final class InvalidChainData extends IllegalArgumentException {
  InvalidChainData(String message) {
    super(message);
  }
}
