package network.mandala.bridge.console;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import network.mandala.bridge.limit.LimitSettings;
import network.mandala.bridge.limit.Limits;
import network.mandala.bridge.limit.Rate;
import network.mandala.bridge.route.SessionCaller;
import network.mandala.identity.PublicKey;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/**
 * Begins, renews and checks sessions. Nothing is cached, so one that is ended ends on every
 * replica.
 */
public final class BrowserSessions {
  /** Of one identity. One more ends the least recently used. */
  private static final int MOST = 50;

  /** A page that polls would otherwise write with every call. */
  private static final Duration USE_PRECISION = Duration.ofMinutes(1);

  /** A renewed token is the session's first one, this, and a new secret. */
  private static final char RENEWAL_SEPARATOR = '.';

  private final JdbiSessions store;
  private final Limits limits;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();

  /** The token is known only now. */
  public record Begun(String token, BrowserSession session) {
    @Override
    public String toString() {
      return session.toString();
    }
  }

  public BrowserSessions(LedgerDatabase database, Rate rate, Clock clock) {
    this.store = new JdbiSessions(database);
    this.limits = new Limits(new LimitSettings(rate, Rate.UNLIMITED, Rate.UNLIMITED));
    this.clock = clock;
  }

  public Begun begin(String identityKey, SignIn signIn) {
    var token = Secret.random(SessionCaller.TOKEN_PREFIX, random);
    var now = now();
    long id = store.add(token.hash(), identityKey, signIn, now);
    store.of(identityKey).stream().skip(MOST).forEach(old -> store.delete(identityKey, old.id()));
    return new Begun(token.text(), new BrowserSession(id, identityKey, signIn, now, now, now));
  }

  /**
   * Signs in a browser that has a token already. Its session goes on if it is valid and of this
   * identity; otherwise another begins. The token changes, so that a stolen copy gains nothing.
   *
   * @param token any that the session has had, since the answer to a renewal can get lost
   */
  public Begun renew(String token, String identityKey, SignIn signIn) {
    var now = now();
    var first = firstToken(token);
    var next = Secret.random(first.text() + RENEWAL_SEPARATOR, random);
    var session =
        store
            .findBegunWith(first.hash())
            .filter(found -> found.identityKey().equals(identityKey) && found.isValidAt(now));
    if (session.isPresent() && store.renew(session.get().id(), next.hash(), signIn, now)) {
      return new Begun(next.text(), session.get().renewedAt(now));
    }
    return begin(identityKey, signIn);
  }

  /** Counts as a use. Refuses with 401, or with 429 above the rate. */
  public SessionCaller verify(String token) {
    var now = now();
    var session =
        store
            .find(new Secret(token).hash())
            .filter(found -> found.isValidAt(now))
            .orElseThrow(BrowserSessions::ended);
    var identity = PublicKey.parse(session.identityKey());
    limits.call(identity);
    return new SessionCaller(
        session.id(),
        identity,
        session.signedInAt(),
        session.confirmedAt(),
        recordUse(session, now).expiresAt());
  }

  /** For an agent's cookie, which stands for a session. Counts as a use; empty if it has ended. */
  public Optional<BrowserSession> use(long id, Instant signedInAt) {
    return find(id, signedInAt).map(found -> recordUse(found, now()));
  }

  /** The same without a use, for a cookie with which a stranger must not prolong the session. */
  public Optional<BrowserSession> find(long id, Instant signedInAt) {
    return store
        .find(id)
        .filter(found -> found.signedInAt().equals(signedInAt) && found.isValidAt(now()));
  }

  private BrowserSession recordUse(BrowserSession session, Instant now) {
    if (now.isBefore(session.lastUsedAt().plus(USE_PRECISION))) {
      return session;
    }
    store.setLastUse(session.id(), now);
    return session.usedAt(now);
  }

  /** The most recently used first. */
  public List<BrowserSession> of(String identityKey) {
    var now = now();
    return store.of(identityKey).stream().filter(session -> session.isValidAt(now)).toList();
  }

  /** False if the identity has no such session. */
  public boolean end(String identityKey, long id) {
    return store.delete(identityKey, id);
  }

  /** Ends the session that has or had this token, if there is one. */
  public void signOut(String token) {
    store
        .findBegunWith(firstToken(token).hash())
        .ifPresent(session -> store.delete(session.identityKey(), session.id()));
  }

  private static Secret firstToken(String token) {
    int end = token.indexOf(RENEWAL_SEPARATOR);
    return new Secret(end < 0 ? token : token.substring(0, end));
  }

  public void forgetExpired() {
    store.deleteUnusedSince(now().minus(BrowserSession.IDLE));
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  private static Refusal ended() {
    return new Refusal(
        Reply.error(401, "The session has ended: sign in again")
            .with("www-authenticate", "Bearer error=\"invalid_token\""));
  }
}
