package network.mandala.activator.access;

import io.vertx.core.Future;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.Identified;
import network.mandala.access.AccessApi.Identify;
import network.mandala.access.AccessApi.Target;

/** Who a token or a cookie belongs to. The bridge's answer, yes or no, counts for five seconds. */
final class Members {
  private static final Duration BELIEVED = Duration.ofSeconds(5);
  private static final int MAX_ENTRIES = 10_000;
  private static final int MAX_CREDENTIAL_LENGTH = 4096;

  private final Bridge bridge;
  private final CheckLimits limits;
  private final Clock clock;

  /** By the credential's hash, the oldest first. */
  private final SequencedMap<String, Lookup> lookups = new LinkedHashMap<>();

  private record Lookup(Future<Identified> reply, Instant until) {
    boolean isUsable(Instant now) {
      return !reply.isComplete() || (reply.succeeded() && now.isBefore(until));
    }
  }

  Members(Bridge bridge, CheckLimits limits, Clock clock) {
    this.bridge = bridge;
    this.limits = limits;
    this.clock = clock;
  }

  /** The caller as the program learns it. Fails with a {@link Refusal}. */
  Future<String> identify(Identify message, IncomingCall call) {
    return ask(AccessApi.IDENTIFY, message, call);
  }

  /** The same for an API key, without counting or charging a call. */
  Future<String> identifyKey(Target target, String key, IncomingCall call) {
    return ask(AccessApi.IDENTIFY_KEY, new Identify(target, key, null), call);
  }

  private Future<String> ask(String path, Identify message, IncomingCall call) {
    var credential = message.token() == null ? message.cookie() : message.token();
    if (credential.length() > MAX_CREDENTIAL_LENGTH) {
      return Future.failedFuture(Refusal.unauthenticated());
    }
    var target = message.target();
    var kind = path.equals(AccessApi.IDENTIFY_KEY) ? "key" : "token";
    var hash = Secrets.hash(target, message.token() == null ? "cookie" : kind, credential);
    var now = clock.instant();
    var lookup = lookups.get(hash);
    if (lookup == null || !lookup.isUsable(now)) {
      var reply =
          limits.check(
              target.project(),
              call.clientAddress(),
              hash,
              () -> bridge.ask(path, message, Identified.class),
              Identified::refusal);
      lookup = new Lookup(reply, now.plus(BELIEVED));
      remember(hash, lookup, now);
    }
    return lookup.reply().map(Members::caller);
  }

  private void remember(String hash, Lookup lookup, Instant now) {
    if (!lookup.reply().failed()) {
      lookups.putLast(hash, lookup);
    }
    while (lookups.size() > MAX_ENTRIES
        || (!lookups.isEmpty() && !lookups.firstEntry().getValue().isUsable(now))) {
      lookups.pollFirstEntry();
    }
  }

  private static String caller(Identified reply) {
    if (reply.refusal() != null) {
      throw Refusal.ofBridge(reply.refusal());
    }
    if (reply.caller() == null) {
      throw Refusal.unauthenticated();
    }
    return reply.caller();
  }
}
