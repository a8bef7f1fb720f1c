/**
 * Spends the wallet's coins, and archives what is needed to spend them. Confirmed payments and
 * deposits become spendable outputs. {@link WalletJobs} then lets coins leave in three ways:
 *
 * <ul>
 *   <li>A withdrawal or a refund pays the destination that the ledger's row names: {@link
 *       JdbiWithdrawalWork}.
 *   <li>A funding pays a project's key once: {@link Fundings} queues it, and {@link JdbiFundings}
 *       pays.
 *   <li>A sweep pays what exceeds a threshold to the provider's configured address: {@link
 *       SweepPlan}.
 * </ul>
 *
 * <p>{@link JdbiSpends} signs and stores each of these transactions, and {@link SpendWork}
 * broadcasts it. A transaction is stored before it is broadcast, and never replaced while it may
 * still be mined.
 */
@NullMarked
package network.mandala.wallet.spend;

import org.jspecify.annotations.NullMarked;
