package network.mandala.ledger.call;

import network.mandala.accounting.receipt.CallReceipt;

/**
 * A call that was paid.
 *
 * @param id rises with every call of the ledger, with gaps
 */
public record RecordedCall(long id, CallReceipt receipt) {}
