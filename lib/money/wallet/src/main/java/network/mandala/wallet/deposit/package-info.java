/**
 * Credits payments to each project's own address. An index says where to look; only a transaction's
 * bytes, its proof and another party's block header lead to a credit. {@link DepositKeys} derives
 * the addresses from the installation's key. No coins leave here.
 */
@NullMarked
package network.mandala.wallet.deposit;

import org.jspecify.annotations.NullMarked;
