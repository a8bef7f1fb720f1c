package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import network.mandala.tenant.api.request.CallSide;

/**
 * A paid call, as its receipt says.
 *
 * @param agent PROJECT/NAME
 * @param caller project:NAME or key:IDENTITY_KEY
 * @param path of the price list
 * @param earnedSatoshis the price less the provider's share
 * @param receipt signed, as canonical JSON
 */
@JsonPropertyOrder({
  "sequence",
  "id",
  "at",
  "side",
  "agent",
  "caller",
  "path",
  "priceSatoshis",
  "earnedSatoshis",
  "receipt"
})
public record CallView(
    long sequence,
    String id,
    String at,
    CallSide side,
    String agent,
    String caller,
    String path,
    long priceSatoshis,
    long earnedSatoshis,
    String receipt) {}
