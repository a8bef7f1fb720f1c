package network.mandala.network.gossip;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.network.message.InvalidMessage;
import network.mandala.network.message.InvalidMessage.Reason;
import network.mandala.network.message.Message;
import network.mandala.network.message.MessageReader;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.Receipt;
import network.mandala.network.message.Signatures;
import network.mandala.p2p.GossipMessage;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.Verdict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All topics of the network on one host. Thread-safe. */
public final class Gossip {
  private static final Logger log = LoggerFactory.getLogger(Gossip.class);
  private static final int MAX_SEEN = 100_000;

  private final Host host;
  private final Ed25519PrivateKey key;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();
  private final List<Consumer<Message>> listeners = new CopyOnWriteArrayList<>();

  /** Digests of the messages that would still pass the check of their time. */
  private final Cache<ByteBuffer, Boolean> seen =
      Caffeine.newBuilder()
          .maximumSize(MAX_SEEN)
          .expireAfterWrite(MessageReader.MAX_AGE.plus(MessageReader.MAX_CLOCK_SKEW))
          .build();

  private final LongAdder sent = new LongAdder();
  private final LongAdder received = new LongAdder();
  private final Map<Reason, LongAdder> dropped = new ConcurrentHashMap<>();

  public Gossip(Host host, Ed25519PrivateKey key, Clock clock) {
    this.host = host;
    this.key = key;
    this.clock = clock;
  }

  /** Joins every topic. */
  public void subscribe() {
    for (var type : MessageType.values()) {
      host.subscribe(type.topic(), message -> validate(type, message));
    }
  }

  /** The listener gets each valid message, also this peer's own. It must not block. */
  public void addListener(Consumer<Message> listener) {
    listeners.add(listener);
  }

  public void removeListener(Consumer<Message> listener) {
    listeners.remove(listener);
  }

  /**
   * Dates, signs and sends a message. Returns it as others read it.
   *
   * @throws IllegalArgumentException if they would drop it
   */
  public Message publish(MessageType type, ObjectNode body) {
    var now = clock.instant();
    var signed = body.deepCopy();
    signed.put("timestamp", now.getEpochSecond());
    // Otherwise, saying the same twice in a second would be a replay.
    signed.put("nonce", HexFormat.of().toHexDigits(random.nextLong()));
    if (!signed.has("expires_at")) {
      signed.put("expires_at", now.plus(MessageReader.MAX_AGE).getEpochSecond());
    }
    return send(type, Signatures.sign(signed, key));
  }

  /** Sends a receipt, unless others would drop it for its age. */
  public void publish(Receipt receipt) {
    long age = clock.instant().getEpochSecond() - receipt.body().get("completed_at").asLong();
    if (age < MessageReader.MAX_AGE.minus(MessageReader.MAX_CLOCK_SKEW).toSeconds()) {
      send(MessageType.RECEIPT, receipt.body().deepCopy());
    }
  }

  private Message send(MessageType type, ObjectNode signed) {
    var data = Signatures.canonical(signed.put("type", type.word()));
    Message message;
    try {
      message =
          MessageReader.read(type, MessageReader.parse(type, data), host.id(), clock.instant());
    } catch (InvalidMessage e) {
      throw new IllegalArgumentException(
          "Other peers would drop this message: " + e.getMessage(), e);
    }
    host.publish(type.topic(), data);
    sent.increment();
    deliver(message);
    return message;
  }

  private Verdict validate(MessageType type, GossipMessage incoming) {
    Message message;
    try {
      var body = MessageReader.parse(type, incoming.data());
      message = MessageReader.read(type, body, incoming.author(), clock.instant());
      if (seen.asMap().putIfAbsent(digest(type, body, incoming.author()), true) != null) {
        throw new InvalidMessage(Reason.REPLAYED, "it was received before");
      }
    } catch (InvalidMessage e) {
      dropped.computeIfAbsent(e.reason(), _ -> new LongAdder()).increment();
      log.debug(
          "Dropped a message of {} on {}: {}", incoming.author(), type.topic(), e.getMessage());
      return verdict(e.reason(), incoming);
    }
    received.increment();
    deliver(message);
    return Verdict.ACCEPT;
  }

  /** A forwarder may have another clock or memory than this peer, so for those only authors pay. */
  private static Verdict verdict(Reason reason, GossipMessage message) {
    return switch (reason) {
      case OVERSIZED, MALFORMED, UNKNOWN_TYPE, FORGED -> Verdict.REJECT;
      case THROTTLED -> Verdict.IGNORE;
      case EXPIRED, REPLAYED ->
          message.forwarder().equals(message.author()) ? Verdict.REJECT : Verdict.IGNORE;
    };
  }

  private static ByteBuffer digest(MessageType type, ObjectNode body, PeerId author) {
    var digest = Sha256.running();
    digest.update((type.word() + author).getBytes(StandardCharsets.UTF_8));
    return ByteBuffer.wrap(digest.digest(Signatures.preimage(body)));
  }

  private void deliver(Message message) {
    for (var listener : listeners) {
      try {
        listener.accept(message);
      } catch (RuntimeException e) {
        log.error(
            "Handling a {} of {} failed", message.getClass().getSimpleName(), message.author(), e);
      }
    }
  }

  public GossipCounts counts() {
    var byReason = new EnumMap<Reason, Long>(Reason.class);
    for (var reason : Reason.values()) {
      byReason.put(reason, dropped.containsKey(reason) ? dropped.get(reason).sum() : 0);
    }
    var unread = host.droppedMessages();
    byReason.merge(Reason.OVERSIZED, unread.oversized(), Long::sum);
    byReason.merge(Reason.FORGED, unread.forged(), Long::sum);
    byReason.merge(Reason.THROTTLED, unread.throttled(), Long::sum);
    return new GossipCounts(sent.sum(), received.sum(), Collections.unmodifiableMap(byReason));
  }
}
