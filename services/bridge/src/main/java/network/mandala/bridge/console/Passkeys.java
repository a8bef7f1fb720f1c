package network.mandala.bridge.console;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.identity.Sha256;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.replay.JdbiReplayCache;
import network.mandala.ledger.replay.ReplayTable;
import network.mandala.runtime.http.Refusal;

/**
 * Links passkeys to identity keys. Challenges are signed rather than stored, so that asking for
 * one, which anybody may, writes nothing.
 *
 * <p>A passkey cannot sign BRC-103 requests, so it only opens a session, and its identity key holds
 * the roles.
 */
public final class Passkeys {
  private static final int MOST = 20;
  private static final Duration CHALLENGE_LIFE = Duration.ofMinutes(5);
  private static final String SIGN_IN = "passkey sign-in";
  private static final String ADDITION = "passkey of ";

  private final JdbiPasskeys store;
  private final JdbiReplayCache replays;
  private final SignedTokens tokens;
  private final ConsoleAddress address;
  private final Clock clock;

  /** Made on first use, because its library would slow the bridge's start. */
  private PasskeyVerifier verifier;

  public Passkeys(
      LedgerDatabase database, SignedTokens tokens, ConsoleAddress address, Clock clock) {
    this.store = new JdbiPasskeys(database);
    this.replays = new JdbiReplayCache(database, ReplayTable.BRIDGE);
    this.tokens = tokens;
    this.address = address;
    this.clock = clock;
  }

  public String challengeToSignIn() {
    return challenge(SIGN_IN);
  }

  /** Refuses before the authenticator makes a passkey that there is no room for. */
  public String challengeToAdd(String identityKey) {
    requireRoom(identityKey);
    return challenge(ADDITION + identityKey);
  }

  public Passkey add(String identityKey, String name, Passkey.Attestation attestation) {
    requireRoom(identityKey);
    var challenge = open(ADDITION + identityKey, attestation.challenge(), 400);
    var credential = verifier().verify(attestation);
    requireUnused(challenge, 400);
    if (!store.add(identityKey, name, credential, now())) {
      throw Refusal.of(409, "This passkey was added before: sign in with it");
    }
    return store.find(credential.id()).orElseThrow();
  }

  /** The passkey that made the assertion. Refuses with 401. */
  public Passkey authenticate(Passkey.Assertion assertion) {
    var challenge = open(SIGN_IN, assertion.challenge(), 401);
    var passkey = store.find(assertion.credentialId()).orElseThrow(Passkey::unknown);
    long signCount = verifier().verify(assertion, passkey.credential());
    requireUnused(challenge, 401);
    store.recordUse(passkey.id(), signCount, now());
    return passkey;
  }

  /** The oldest first. */
  public List<Passkey> of(String identityKey) {
    return store.of(identityKey);
  }

  /** Also ends the sessions that it began or renewed. False if the identity has no such passkey. */
  public boolean remove(String identityKey, long id) {
    return store.delete(identityKey, id);
  }

  private void requireRoom(String identityKey) {
    if (store.of(identityKey).size() >= MOST) {
      throw Refusal.of(409, "A key can have " + MOST + " passkeys: remove one first");
    }
  }

  private record Challenge(String id, Instant expiresAt) {}

  private String challenge(String purpose) {
    return tokens.seal(purpose, UUID.randomUUID() + " " + now().plus(CHALLENGE_LIFE));
  }

  private Challenge open(String purpose, String sealed, int status) {
    return tokens
        .open(purpose, sealed)
        .map(content -> content.split(" ", 2))
        .map(parts -> new Challenge(parts[0], Instant.parse(parts[1])))
        .filter(challenge -> now().isBefore(challenge.expiresAt()))
        .orElseThrow(() -> stale(status));
  }

  private void requireUnused(Challenge challenge, int status) {
    var name = Sha256.of(("passkey " + challenge.id()).getBytes(StandardCharsets.US_ASCII));
    if (!replays.isFirst(name, challenge.expiresAt())) {
      throw stale(status);
    }
  }

  private static Refusal stale(int status) {
    return Refusal.of(status, "The passkey's challenge has expired or was used: try again");
  }

  private synchronized PasskeyVerifier verifier() {
    if (verifier == null) {
      verifier = new PasskeyVerifier(address);
    }
    return verifier;
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }
}
