package network.mandala.wallet.payment;

import network.mandala.accounting.money.Network;
import network.mandala.identity.PublicKey;
import network.mandala.wallet.chain.TxId;

/**
 * A payment that passed offline verification.
 *
 * @param sender who paid; with prefix and suffix it says which key spends the output
 * @param required what was asked for
 * @param satoshis that the output has
 * @param beef the transaction with its proofs, an AtomicBEEF
 */
record NewPayment(
    TxId transaction,
    String prefix,
    String suffix,
    PublicKey sender,
    Network network,
    String projectId,
    long required,
    long satoshis,
    byte[] beef) {}
