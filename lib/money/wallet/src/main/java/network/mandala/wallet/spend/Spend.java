package network.mandala.wallet.spend;

import network.mandala.accounting.money.Network;
import network.mandala.wallet.chain.Transaction;

/**
 * A transaction of the wallet.
 *
 * @param attempts how often the network was asked without a final answer; while it is rejected: how
 *     often it was
 */
record Spend(
    long id,
    Network network,
    Transaction transaction,
    SpendState state,
    String why,
    int attempts) {}
