package network.mandala.bridge.auth;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import network.mandala.bridge.session.Session;
import network.mandala.identity.PublicKey;
import network.mandala.identity.Sha256;
import network.mandala.identity.bsv.Counterparty;
import network.mandala.identity.bsv.Nonce;

/**
 * The claimed sender of a request. Its session is valid, but the request is authentic only after
 * {@link Authenticator#requireSigned}.
 */
public final class Caller {
  private final Session session;
  private final Counterparty party;
  private final Nonce requestId;
  private final Nonce nonce;
  private final byte[] signature;

  Caller(Session session, Counterparty party, Nonce requestId, Nonce nonce, byte[] signature) {
    this.session = session;
    this.party = party;
    this.requestId = requestId;
    this.nonce = nonce;
    this.signature = signature;
  }

  public PublicKey identity() {
    return session.peer();
  }

  public Instant sessionEnd() {
    return session.expiresAt();
  }

  /** Names this request, and with it the only reply that its sender accepts. 32 bytes. */
  public byte[] requestHash() {
    var id = HexFormat.of().formatHex(requestId.bytes());
    var all = session.nonce().text() + " " + nonce.text() + " " + id;
    return Sha256.of(all.getBytes(StandardCharsets.US_ASCII));
  }

  Session session() {
    return session;
  }

  Counterparty party() {
    return party;
  }

  Nonce requestId() {
    return requestId;
  }

  Nonce nonce() {
    return nonce;
  }

  byte[] signature() {
    return signature;
  }
}
