package network.mandala.activator.access;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.Call;
import network.mandala.access.AccessApi.Charge;
import network.mandala.access.AccessApi.Held;

/**
 * Money that the ledger holds for some calls, and their signed receipts. A call {@link #begin}s,
 * then {@link #succeed}s or {@link #fail}s, and {@link #end}s when its answer is sent. No I/O.
 *
 * <p>Receipts are signed with the hold, because the response carries one and the proxy has no key.
 * They are handed out in order, so a settlement is just a count, which any replica can accept
 * repeatedly. In return, a receipt alone does not prove a charge.
 */
final class Reservation {
  private final Call call;
  private final String caller;
  private final int size;
  private final Instant usableUntil;
  private final Instant expiresAt;
  private final Deque<String> receipts;

  /** The answers that have a receipt and are still being sent, by the ID of their call. */
  private final Map<String, Sending> sending = new HashMap<>();

  private int running;
  private int succeeded;
  private int failed;
  private boolean closed;
  private Charge acknowledged;

  private record Sending(int receiptIndex, Instant chargeAt) {}

  Reservation(Call call, Held held, Instant askedAt) {
    this.call = call;
    caller = held.caller();
    receipts = new ArrayDeque<>(held.receipts());
    size = receipts.size();
    usableUntil = askedAt.plus(AccessApi.RESERVATION_LIFETIME);
    expiresAt = askedAt.plusSeconds(call.holdSeconds());
  }

  Call call() {
    return call;
  }

  String caller() {
    return caller;
  }

  /** Whether other calls may use it than the one that asked for it. */
  boolean isShared() {
    return size > 1;
  }

  /** How many more calls may begin. */
  int spare(Instant now) {
    return isShared() && !isOver(now) ? receipts.size() - running : 0;
  }

  void begin() {
    running++;
  }

  /** Returns the receipt. Empty if the call can no longer be charged. */
  Optional<String> succeed(String callId, Instant now) {
    running--;
    if (hasExpired(now) || receipts.isEmpty()) {
      return Optional.empty();
    }
    // A stream may never end. The other half of the hold's time is for an outage of the bridge.
    var chargeAt = now.plusSeconds(now.until(expiresAt).toSeconds() / 2);
    sending.put(callId, new Sending(succeeded++, chargeAt));
    return Optional.of(receipts.remove());
  }

  /** The call's money pays for another one, or returns. */
  void fail() {
    running--;
    failed++;
  }

  /** Returns whether nothing is left to wait for. */
  boolean end(String callId, Instant now) {
    sending.remove(callId);
    return running == 0 && sending.isEmpty() && spare(now) == 0;
  }

  boolean isOver(Instant now) {
    return closed || !now.isBefore(usableUntil);
  }

  boolean hasExpired(Instant now) {
    return !now.isBefore(expiresAt);
  }

  /** Lets the answers that have begun be charged before their end. */
  void stopWaitingForAnswers() {
    sending.clear();
  }

  /** Gives up the calls that have no status yet. */
  void abandon() {
    receipts.clear();
  }

  /** Lets no more calls begin, and returns what the ledger does not know yet. */
  Optional<Charge> close(Instant now) {
    closed = true;
    while (receipts.size() > running) {
      receipts.removeLast();
    }
    sending.values().removeIf(answer -> now.isAfter(answer.chargeAt()));
    // The ledger charges receipts in their order, so those after an unfinished answer wait too.
    int sent = sending.values().stream().mapToInt(Sending::receiptIndex).min().orElse(succeeded);
    return Optional.of(new Charge(call.id(), sent, succeeded - sent + receipts.size(), failed))
        .filter(
            report ->
                !report.equals(acknowledged) && (report.running() == 0 || report.running() < size));
  }

  void acknowledge(Charge report) {
    acknowledged = report;
  }

  int uncharged() {
    return succeeded - (acknowledged == null ? 0 : acknowledged.succeeded());
  }
}
