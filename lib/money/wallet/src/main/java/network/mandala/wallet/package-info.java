/**
 * The installation's wallet: all code that takes coins, holds them or spends them. It knows neither
 * HTTP routes nor Kubernetes, so it can be audited alone. The bridge gives it the keys and the
 * settings, and runs its jobs.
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
 *       with it. Nothing else signs with an installation's key.
 *   <li>{@code payment.TopUps}, {@code deposit.DepositKeys}, {@code spend.JdbiUtxos}, {@code
 *       spend.JdbiSpends} and {@code spend.JdbiFundings} derive only public keys, to name or
 *       recognize an output.
 * </ul>
 */
@NullMarked
package network.mandala.wallet;

import org.jspecify.annotations.NullMarked;
