package network.mandala.gateway.chat;

import java.util.List;
import network.mandala.gateway.charging.CallCharge;

/**
 * Writes one response in the client's format, whole or as events from {@link #begin} to {@link
 * #end}. Not thread-safe.
 */
public interface OutputWriter {
  String whole(OutputAccumulator written, CallCharge settled);

  List<Event> begin();

  List<Event> piece(OutputDelta piece);

  List<Event> end(OutputAccumulator written, CallCharge settled);

  /** Sent instead of the final events. */
  Event failed(ApiError error);
}
