package network.mandala.wallet.spend;

import network.mandala.identity.PublicKey;
import network.mandala.identity.bsv.PaymentKeys;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.wallet.chain.InvalidChainData;
import network.mandala.wallet.chain.TxId;
import network.mandala.wallet.chain.TxOutput;
import network.mandala.wallet.chain.Utxo;
import network.mandala.wallet.chain.WalletKeys;

/**
 * An output that the installation can spend.
 *
 * @param sender who paid; with prefix and suffix it says which key spends it
 * @param refusals transactions with it that the network refused
 */
record StoredUtxo(
    long id,
    TxId transaction,
    int index,
    TxOutput output,
    String prefix,
    String suffix,
    PublicKey sender,
    int refusals) {

  long satoshis() {
    return output.satoshis();
  }

  /**
   * With the key that spends it.
   *
   * @throws InvalidChainData if the key that it was paid to is not among these
   */
  Utxo unlocked(WalletKeys keys) {
    var owner = keys.findOwner(output, this::derive).orElse(keys.current());
    return new Utxo(transaction, index, output, derive(owner));
  }

  private WalletKey derive(WalletKey owner) {
    return PaymentKeys.received(owner.with(sender), prefix, suffix);
  }
}
