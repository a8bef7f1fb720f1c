/**
 * Credits top-ups over Lightning: invoices of the provider's LND, each credited once. It only adds
 * and reads invoices, so no coins leave here.
 */
@NullMarked
package network.mandala.wallet.lightning;

import org.jspecify.annotations.NullMarked;
