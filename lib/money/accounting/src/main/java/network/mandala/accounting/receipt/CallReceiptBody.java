package network.mandala.accounting.receipt;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.time.Instant;
import network.mandala.identity.CanonicalJson;

/**
 * What the installation states about a paid call, to both sides.
 *
 * @param payerId the ledger's ID of the account that paid
 * @param caller {@code project:NAME} or {@code key:IDENTITY_KEY}
 * @param projectId of the agent's project
 * @param project its name
 * @param path of the price list, not of the request
 * @param satoshis the price
 */
public record CallReceiptBody(
    String callId,
    Instant at,
    String payerId,
    String caller,
    String projectId,
    String project,
    String agent,
    String path,
    long satoshis,
    ProviderShare share) {
  public static final String FORMAT = "mandala-call-receipt-1";

  public long shareSatoshis() {
    return share.satoshisOf(satoshis);
  }

  public long earnedSatoshis() {
    return satoshis - shareSatoshis();
  }

  /** Canonical JSON: what is hashed and signed. Its members are written in their sorted order. */
  public String json() {
    var json = new StringBuilder(512).append('{');
    put(json, "agent", agent);
    put(json, "at", at);
    put(json, "callId", callId);
    put(json, "caller", caller);
    put(json, "earnedSatoshis", earnedSatoshis());
    put(json, "format", FORMAT);
    put(json, "path", path);
    put(json, "payerId", payerId);
    put(json, "project", project);
    put(json, "projectId", projectId);
    put(json, "satoshis", satoshis);
    put(json, "shareBasisPoints", share.basisPoints());
    put(json, "shareCarryAfter", share.carryAfter(satoshis));
    put(json, "shareCarryBefore", share.carryBefore());
    put(json, "shareSatoshis", shareSatoshis());
    json.setCharAt(json.length() - 1, '}');
    // Only an escaped character has several spellings.
    return json.indexOf("\\") < 0 ? json.toString() : CanonicalJson.of(json.toString());
  }

  private static void put(StringBuilder json, String name, Object value) {
    json.append('"').append(name).append("\":\"");
    JsonStringEncoder.getInstance().quoteAsString(value.toString(), json);
    json.append("\",");
  }
}
