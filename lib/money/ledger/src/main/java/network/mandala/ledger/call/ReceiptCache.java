package network.mandala.ledger.call;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.identity.PrivateKey;

/**
 * Keeps the receipts of the latest holds, so that a charge need not sign them again. Thread-safe.
 */
final class ReceiptCache {
  private static final int MAX_HOLDS = 8;

  private final PrivateKey nodeKey;
  private final SequencedMap<HeldCalls, List<CallReceipt>> latest = new LinkedHashMap<>();

  ReceiptCache(PrivateKey nodeKey) {
    this.nodeKey = nodeKey;
  }

  List<CallReceipt> signAll(HeldCalls held) {
    var receipts = held.receipts(0, held.calls(), nodeKey);
    synchronized (latest) {
      if (held.calls() > 1 && latest.put(held, receipts) == null && latest.size() > MAX_HOLDS) {
        latest.pollFirstEntry();
      }
    }
    return receipts;
  }

  /** As {@link HeldCalls#receipts}. */
  List<CallReceipt> take(HeldCalls held, int from, int to) {
    List<CallReceipt> known;
    synchronized (latest) {
      known = latest.remove(held);
    }
    return known == null ? held.receipts(from, to, nodeKey) : known.subList(from, to);
  }
}
