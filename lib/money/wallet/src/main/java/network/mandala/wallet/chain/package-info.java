/**
 * Parses and verifies transactions and their proofs (BRC-62, BRC-74, BRC-95, BRC-96). It also holds
 * the clients for block headers, broadcasting and the address index, and the stand-in chain of play
 * money.
 *
 * <p>{@link SignedSpend} signs a transaction, and {@link Arc} is the only class that sends one.
 * This package decides no payment, and writes nothing to the ledger.
 */
@NullMarked
package network.mandala.wallet.chain;

import org.jspecify.annotations.NullMarked;
