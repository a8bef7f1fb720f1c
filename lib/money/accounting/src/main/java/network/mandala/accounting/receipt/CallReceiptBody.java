package network.mandala.accounting.receipt;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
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

  /** Canonical JSON: what is hashed and signed. */
  public String json() {
    var members = JsonNodeFactory.instance.objectNode();
    members.put("format", FORMAT);
    members.put("callId", callId);
    members.put("at", at.toString());
    members.put("payerId", payerId);
    members.put("caller", caller);
    members.put("projectId", projectId);
    members.put("project", project);
    members.put("agent", agent);
    members.put("path", path);
    members.put("satoshis", Long.toString(satoshis));
    members.put("shareBasisPoints", Integer.toString(share.basisPoints()));
    members.put("shareCarryBefore", Integer.toString(share.carryBefore()));
    members.put("shareCarryAfter", Integer.toString(share.carryAfter(satoshis)));
    members.put("shareSatoshis", Long.toString(shareSatoshis()));
    members.put("earnedSatoshis", Long.toString(earnedSatoshis()));
    return CanonicalJson.of(members.toString());
  }
}
