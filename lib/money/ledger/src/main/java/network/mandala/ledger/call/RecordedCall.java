package network.mandala.ledger.call;

/**
 * A call that was paid.
 *
 * @param id rises with every call of the ledger, with gaps
 */
public record RecordedCall(long id, CallReceipt receipt) {}
