package network.mandala.ledger.call;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import network.mandala.accounting.receipt.CallReceiptBody;
import network.mandala.accounting.receipt.ProviderShare;
import network.mandala.identity.Sha256;

/**
 * Consecutive calls of one hold, which are charged and stored together. Each call's receipt follows
 * from the batch's {@link #summary}, and signatures are deterministic, so the ledger can give out
 * the very receipts that callers got without storing them. Pure.
 *
 * <p>Even their signatures alone would fill a disk. In return, listing calls needs the private
 * keys.
 *
 * @param terms has the ID of the hold's first call, the price of one, and the share of call {@code
 *     from}
 * @param from the calls of a hold count from 0
 * @param to is left out
 */
record CallBatch(CallReceiptBody terms, int from, int to) {
  private static final int ID_BYTES = 16;

  /** No call has such an ID. */
  private static final Pattern ID = Pattern.compile("\\p{XDigit}{32}:\\d{1,4}-\\d{1,4}");

  /** False for the receipt of a single call. */
  static boolean isSummary(CallReceiptBody stored) {
    return ID.matcher(stored.callId()).matches();
  }

  static CallBatch of(CallReceiptBody summary) {
    var id = summary.callId().split("[:-]", -1);
    int from = Integer.parseInt(id[1]);
    int to = Integer.parseInt(id[2]);
    return new CallBatch(
        with(summary, id[0], summary.satoshis() / (to - from), summary.share()), from, to);
  }

  int size() {
    return to - from;
  }

  /** Leaves out the first calls. */
  CallBatch skip(int calls) {
    return new CallBatch(
        with(terms, terms.callId(), terms.satoshis(), shareAfter(calls)), from + calls, to);
  }

  /**
   * @param offset 0 for this batch's first call
   */
  CallReceiptBody call(int offset) {
    return with(terms, idOf(from + offset), terms.satoshis(), shareAfter(offset));
  }

  /**
   * A receipt for the sum of the prices, whose share is the sum of the shares. The range is in its
   * ID, because an earlier release's archives keep nothing but a receipt's own members.
   */
  CallReceiptBody summary() {
    var id = "%s:%d-%d".formatted(terms.callId(), from, to);
    return size() == 1 ? call(0) : with(terms, id, size() * terms.satoshis(), terms.share());
  }

  private String idOf(int index) {
    var name = (terms.callId() + ":" + index).getBytes(StandardCharsets.US_ASCII);
    return index == 0 ? terms.callId() : HexFormat.of().formatHex(Sha256.of(name), 0, ID_BYTES);
  }

  private ProviderShare shareAfter(int calls) {
    var share = terms.share();
    return new ProviderShare(share.basisPoints(), share.carryAfter(calls * terms.satoshis()));
  }

  private static CallReceiptBody with(
      CallReceiptBody body, String callId, long satoshis, ProviderShare share) {
    return new CallReceiptBody(
        callId,
        body.at(),
        body.payerId(),
        body.caller(),
        body.projectId(),
        body.project(),
        body.agent(),
        body.path(),
        satoshis,
        share);
  }
}
