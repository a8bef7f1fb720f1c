package network.mandala.lightning;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * An invoice as LND keeps it. LND also makes one for each keysend that it receives.
 *
 * @param askedMillisatoshis of Bitcoin
 * @param settledAt meaningless unless it is settled
 * @param htlcs the settled ones. Whoever learns a keysend's preimage can add more.
 */
public record Invoice(
    String memo,
    long askedMillisatoshis,
    boolean keysend,
    boolean settled,
    Instant settledAt,
    List<Htlc> htlcs) {
  /** The custom record in which wallets send a text with a keysend. */
  public static final long MESSAGE_RECORD = 34_349_334;

  private static final String SETTLED = "SETTLED";

  /**
   * One transfer to an invoice.
   *
   * @param millisatoshis of Bitcoin
   * @param message the payer's text; may be empty
   */
  public record Htlc(long millisatoshis, String message) {}

  /** Reads LND's {@code lnrpc.Invoice}, in which 64-bit numbers are strings and bytes base64. */
  static Invoice parse(JsonNode json) {
    var htlcs = new ArrayList<Htlc>();
    for (var htlc : json.path("htlcs")) {
      if (htlc.path("state").asText().equals(SETTLED)) {
        var message = htlc.path("custom_records").path(Long.toString(MESSAGE_RECORD)).asText();
        htlcs.add(
            new Htlc(
                htlc.path("amt_msat").asLong(),
                new String(Base64.getDecoder().decode(message), StandardCharsets.UTF_8)));
      }
    }
    return new Invoice(
        json.path("memo").asText(),
        json.path("value_msat").asLong(),
        json.path("is_keysend").asBoolean(),
        json.path("state").asText().equals(SETTLED),
        Instant.ofEpochSecond(json.path("settle_date").asLong()),
        List.copyOf(htlcs));
  }
}
