/**
 * Credits signed payments: what one must be (the 402 flow of BRC-105), what became of its
 * transaction, and the entries of the ledger that follow from it. {@link TopUps} uses the
 * installation's keys to recognize the paying output. The transactions that this package broadcasts
 * are the payers', so no coins leave here.
 */
@NullMarked
package network.mandala.wallet.payment;

import org.jspecify.annotations.NullMarked;
