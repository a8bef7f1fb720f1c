/**
 * The installation's wallet: the code that credits coins to projects, holds them or spends them.
 * Only the gateway's Lightning payments for model calls are taken elsewhere. The wallet knows
 * neither HTTP routes nor Kubernetes, so it can be audited alone. The bridge gives it the keys and
 * the settings, and runs its jobs.
 *
 * <p>Coins come in through {@code payment} (signed payments), {@code deposit} (a project's address)
 * and {@code lightning} (invoices). They leave only through {@code spend}. Transactions, proofs and
 * the clients of the network's services are in {@code chain}.
 *
 * <p>The private keys arrive as {@code chain.WalletKeys}, and are never stored or logged. These
 * classes use them:
 *
 * <ul>
 *   <li>{@code spend.StoredUtxo} derives the key of an output, and {@code chain.SignedSpend} signs
 *       with it. Nothing else signs a transaction with an installation's key, but the bridge signs
 *       its replies and receipts with the same key.
 *   <li>{@code payment.TopUps}, {@code deposit.DepositKeys}, {@code spend.JdbiUtxos}, {@code
 *       spend.JdbiSpends} and {@code spend.JdbiFundings} derive keys to name or recognize an
 *       output. {@code PaymentKeys.received} gives them private keys, of which they use only the
 *       public half.
 *   <li>{@code spend.WalletArchive} names its folder after the oldest public key.
 * </ul>
 */
@NullMarked
package network.mandala.wallet;

import org.jspecify.annotations.NullMarked;
