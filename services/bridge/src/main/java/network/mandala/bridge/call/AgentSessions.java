package network.mandala.bridge.call;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import network.mandala.access.AccessApi.SignedRequest;
import network.mandala.access.AccessApi.Target;
import network.mandala.bridge.auth.Authenticator;
import network.mandala.bridge.auth.Caller;
import network.mandala.bridge.auth.Handshake;
import network.mandala.bridge.session.SessionKeys;
import network.mandala.bridge.session.Sessions;
import network.mandala.identity.TokenKeys;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.replay.JdbiReplayCache;
import network.mandala.runtime.http.Body;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/**
 * BRC-104 on behalf of agents. A session is valid for one agent at one host, and never for the
 * bridge's API. An agent's answer is signed only for a request that was verified and accepted.
 */
public final class AgentSessions {
  /** Covers the differences of the replicas' clocks. */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  private final WalletKey node;
  private final TokenKeys keys;
  private final Duration length;
  private final JdbiReplayCache accepted;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();
  private final Authenticator signer;

  /**
   * @param length of a session
   */
  public AgentSessions(
      WalletKey node, SessionKeys keys, Duration length, JdbiReplayCache accepted, Clock clock) {
    this.node = node;
    this.keys = keys.deriveKeys("agent session 1");
    this.length = length;
    this.accepted = accepted;
    this.clock = clock;
    signer =
        new Authenticator(
            node, sessionsOf(new Target("", "", ""), clock), accepted::isFirst, random);
  }

  Reply shakeHands(Target target, byte[] body) {
    return new Handshake(node, sessionsOf(target, clock)).answer(body);
  }

  /**
   * @throws Refusal 401, to be sent without a signature
   */
  Caller verify(Target target, SignedRequest signed) {
    var request = request(signed.method(), signed.path(), signed.query(), signed.headers());
    var caller = signer.identify(request, sessionsOf(target, clock));
    signer.requireSigned(caller, request, signed.body() == null ? new byte[0] : signed.body());
    return caller;
  }

  /**
   * Remembers a verified request, so that its answer can be signed for as long as it may take.
   *
   * @return false for a replay
   */
  boolean accept(Caller caller, Duration longestAnswer) {
    var answered = clock.instant().plus(longestAnswer);
    var until = answered.isAfter(caller.sessionEnd()) ? answered : caller.sessionEnd();
    return accepted.isFirst(caller.requestHash(), until.plus(MARGIN));
  }

  /**
   * The caller of an accepted request, whose session may have ended while the agent worked.
   *
   * @throws Refusal to be sent without a signature
   */
  Caller findAccepted(Target target, Map<String, String> headers) {
    var earlier = Clock.offset(clock, CallHolds.MAX_HOLD.plus(MARGIN).negated());
    var caller = signer.identify(request("", "", "", headers), sessionsOf(target, earlier));
    if (!accepted.contains(caller.requestHash())) {
      throw CallRefusals.of(
          502, "ERR_NOT_ACCEPTED", "The request is unknown, or too old to answer");
    }
    return caller;
  }

  /** The signature also covers the agent's name. */
  Reply sign(Target target, Caller caller, Reply reply) {
    return signer.sign(
        caller, reply.with("x-bsv-mandala-agent", target.project() + "/" + target.agent()));
  }

  private Sessions sessionsOf(Target target, Clock at) {
    var name = target.project() + "/" + target.agent() + "/" + target.host();
    var key = HexFormat.of().formatHex(keys.seal(name.getBytes(StandardCharsets.UTF_8)));
    return new Sessions(SessionKeys.parse(key), length, at, random);
  }

  private static IncomingRequest request(
      String method, String path, String query, Map<String, String> headers) {
    return new IncomingRequest(method, path, query, headers, Set.of(), Body.of(new byte[0]), "");
  }
}
