package network.mandala.bridge.auth;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import network.mandala.bridge.session.ReplayCache;
import network.mandala.bridge.session.Sessions;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.PublicKey;
import network.mandala.identity.Sha256;
import network.mandala.identity.bsv.AuthMessage;
import network.mandala.identity.bsv.InvalidNonce;
import network.mandala.identity.bsv.Nonce;
import network.mandala.identity.bsv.Preimage;
import network.mandala.identity.bsv.SignedHeaders;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/** Verifies the signature of a request, rejects replays, and signs the reply. */
public final class Authenticator {
  private static final int REQUEST_ID = 32;
  private static final int MAX_SIGNATURE = 144;

  private final WalletKey node;
  private final SecureRandom random;
  private final CounterpartyCache peers;
  private final Sessions sessions;
  private final ReplayCache replays;

  public Authenticator(
      WalletKey node, Sessions sessions, ReplayCache replays, SecureRandom random) {
    this.node = node;
    this.random = random;
    this.peers = new CounterpartyCache(node);
    this.sessions = sessions;
    this.replays = replays;
  }

  /**
   * Identifies the caller from the headers alone, which is enough to sign an error for them.
   *
   * @throws Refusal 401, to be sent without a signature
   */
  public Caller identify(IncomingRequest request) {
    return identify(request, sessions);
  }

  /** As {@link #identify(IncomingRequest)}, among other sessions than its own. */
  public Caller identify(IncomingRequest request, Sessions among) {
    for (var name : request.repeated()) {
      if (name.startsWith(AuthHeaders.PREFIX) || SignedHeaders.coversInRequest(name)) {
        throw AuthRefusals.failed(
            "The header " + name + " is there more than once: signature void");
      }
    }
    if (request.header(AuthHeaders.REQUEST_ID).isEmpty()) {
      throw AuthRefusals.noSignature();
    }
    var version = required(request, AuthHeaders.VERSION);
    if (!version.equals(AuthMessage.VERSION)) {
      throw AuthRefusals.failed(
          "Invalid or unsupported message auth version! Expected: " + AuthMessage.VERSION);
    }
    try {
      var key = required(request, AuthHeaders.IDENTITY_KEY);
      var known = peers.find(key);
      var peer = known.isPresent() ? known.get().identity() : identityKey(key);
      var requestId =
          Nonce.parse(required(request, AuthHeaders.REQUEST_ID), REQUEST_ID, REQUEST_ID);
      var nonce =
          Nonce.parse(
              required(request, AuthHeaders.NONCE),
              Sessions.LEAST_PEER_NONCE,
              Sessions.MOST_PEER_NONCE);
      var signature = signature(required(request, AuthHeaders.SIGNATURE));
      var name = required(request, AuthHeaders.YOUR_NONCE);
      var session = among.find(name, peer).orElseThrow(() -> AuthRefusals.noSession(name));
      var party = known.orElseGet(() -> peers.add(peer));
      return new Caller(session, party, requestId, nonce, signature);
    } catch (InvalidNonce e) {
      throw AuthRefusals.failed("Invalid nonce: " + e.getMessage());
    }
  }

  /**
   * Verifies the signature over the raw bytes. Call {@link #requireFirst} afterward.
   *
   * @throws Refusal 401, to be sent without a signature
   */
  public void requireSigned(Caller caller, IncomingRequest request, byte[] body) {
    var message =
        Preimage.ofRequest(
            caller.requestId(),
            request.method(),
            request.path(),
            request.search(),
            SignedHeaders.ofRequest(request.headers()),
            body);
    var invoice = AuthMessage.invoice(caller.nonce(), caller.session().nonce());
    if (!caller.party().verify(invoice, message, caller.signature())) {
      throw AuthRefusals.failed("Invalid signature in generalMessage from " + caller.identity());
    }
  }

  /**
   * Rejects a replay, and records the request.
   *
   * @throws Refusal 401, to be sent without a signature
   */
  public void requireFirst(Caller caller) {
    // The signature binds all of the request to its nonce: to remember that is enough.
    if (!replays.isFirst(name(caller), caller.session().expiresAt())) {
      throw AuthRefusals.failed("The nonce was used before: a request is answered once");
    }
  }

  private static byte[] name(Caller caller) {
    var both = caller.session().nonce().text() + " " + caller.nonce().text();
    return Sha256.of(both.getBytes(StandardCharsets.US_ASCII));
  }

  private static String required(IncomingRequest request, String name) {
    return request
        .header(name)
        .orElseThrow(() -> AuthRefusals.failed("The header " + name + " is missing: no signature"));
  }

  static PublicKey identityKey(String hex) {
    try {
      var key = PublicKey.parse(hex);
      // Require the canonical form, because keys are compared as text.
      if (key.hex().equals(hex)) {
        return key;
      }
    } catch (InvalidKey e) {
      throw AuthRefusals.failed("Invalid identity key: no signature can be checked");
    }
    throw AuthRefusals.failed("An identity key is lower case: no signature can be checked");
  }

  private static byte[] signature(String hex) {
    try {
      if (hex.length() <= MAX_SIGNATURE) {
        return HexFormat.of().parseHex(hex);
      }
    } catch (IllegalArgumentException e) {
      throw AuthRefusals.failed("Invalid signature: it is not hexadecimal");
    }
    throw AuthRefusals.failed("Invalid signature: it is too long");
  }

  /** Signs a reply for this caller. No x-bsv- header may change afterward. */
  public Reply sign(Caller caller, Reply reply) {
    var nonce = Nonce.random(random, Nonce.MESSAGE_BYTES);
    var theirs = caller.session().peerNonce();
    var message =
        Preimage.ofReply(
            caller.requestId(),
            reply.status(),
            SignedHeaders.ofReply(reply.headers()),
            reply.body());
    var signature = caller.party().sign(AuthMessage.invoice(nonce, theirs), message);
    return reply.with(
        Map.of(
            AuthHeaders.VERSION, AuthMessage.VERSION,
            AuthHeaders.IDENTITY_KEY, node.publicKey().hex(),
            AuthHeaders.NONCE, nonce.text(),
            AuthHeaders.YOUR_NONCE, theirs.text(),
            AuthHeaders.REQUEST_ID, caller.requestId().text(),
            AuthHeaders.SIGNATURE, HexFormat.of().formatHex(signature)));
  }
}
