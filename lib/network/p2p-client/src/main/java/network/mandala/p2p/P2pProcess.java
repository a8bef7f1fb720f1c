package network.mandala.p2p;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mandala.http.Json;
import network.mandala.p2p.Connection.Refused;

/**
 * A {@link Host} that is a child process.
 *
 * <p>Maven Central has no maintained libp2p. The child asks its parent to judge each message, so
 * the protocol exists only in Java. Unlike a sidecar, a child starts in the same way for the
 * market, {@code mvp-node} and the command line.
 */
public final class P2pProcess implements Host {
  /** For what the program does without the network. */
  private static final Duration LOCAL_CALL = Duration.ofSeconds(30);

  private final ChildProcess child;
  private final Connection connection;
  private final Handlers handlers;
  private final Listeners listeners = new Listeners();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile PeerId id;
  private volatile DroppedMessages dropped = DroppedMessages.NONE;
  private volatile boolean closed;

  private P2pProcess(ChildProcess.Started started) {
    this.child = started.child();
    this.connection = new Connection(started.socket());
    this.handlers = new Handlers(connection::answer);
  }

  /**
   * Returns once it listens. Bootstrap peers are dialed in the background.
   *
   * @throws BindException if a port is in use
   * @throws IOException if a setting is refused, or the program does not run
   */
  public static Host start(HostSettings settings) throws IOException {
    var host = new P2pProcess(ChildProcess.start(settings.program()));
    host.connection.start(host::dispatch, host::end);
    try {
      var info =
          host.connection.callUninterruptibly(
              op("start").set("settings", json(settings)), LOCAL_CALL);
      host.id = new PeerId(info.path("peer").asText());
      return host;
    } catch (Refused e) {
      host.close();
      throw e.code().equals("address_in_use")
          ? new BindException(e.getMessage())
          : new IOException(e.getMessage());
    } catch (UncheckedIOException e) {
      host.close();
      throw new IOException("p2p did not start: " + host.child.stop(), e);
    }
  }

  private static ObjectNode json(HostSettings settings) {
    return Json.object()
        .put("keyFile", settings.keyFile().toString())
        .putPOJO("listen", settings.listen())
        .putPOJO("announce", settings.announce())
        .putPOJO("bootstrap", settings.bootstrap())
        .put("mdns", settings.mdns())
        .put("acceptsInbound", settings.acceptsInbound())
        .put("maxPeers", settings.maxPeers())
        .put("dialTimeoutMs", settings.dialTimeout().toMillis())
        .put("heartbeatMs", settings.heartbeatInterval().toMillis());
  }

  @Override
  public PeerId id() {
    return id;
  }

  @Override
  public List<String> addresses() {
    return texts(call(op("info")).path("addresses"));
  }

  @Override
  public List<Peer> peers() {
    return call(op("peers"))
        .valueStream()
        .filter(peer -> PeerId.isValid(peer.path("peer").asText()))
        .map(
            peer ->
                new Peer(
                    new PeerId(peer.path("peer").asText()),
                    texts(peer.path("addresses")),
                    Set.copyOf(texts(peer.path("topics"))),
                    peer.path("score").asDouble()))
        .toList();
  }

  @Override
  public Traffic traffic() {
    var info = call(op("info"));
    return new Traffic(info.path("sentBytes").asLong(), info.path("receivedBytes").asLong());
  }

  @Override
  public DroppedMessages droppedMessages() {
    try {
      var counts = call(op("info")).path("dropped");
      dropped =
          new DroppedMessages(
              counts.path("oversized").asLong(),
              counts.path("forged").asLong(),
              counts.path("rate_limited").asLong() + counts.path("overloaded").asLong());
    } catch (UncheckedIOException _) {
      // Counters are read during shutdown too.
    }
    return dropped;
  }

  @Override
  public void subscribe(String topic, Function<GossipMessage, Verdict> validator) {
    handlers.addValidator(topic, validator);
    call(op("subscribe").put("topic", topic));
  }

  @Override
  public void publish(String topic, byte[] data) {
    call(op("publish").put("topic", topic).put("data", atMost(MAX_MESSAGE_BYTES, data)));
  }

  @Override
  public void serve(String protocol, BiFunction<PeerId, byte[], byte[]> handler) {
    handlers.addServer(protocol, handler);
    call(op("serve").put("protocol", protocol));
  }

  @Override
  public byte[] request(
      PeerId peer, List<String> addresses, String protocol, byte[] data, Duration timeout)
      throws RequestFailed, InterruptedException {
    var request =
        op("request").put("protocol", protocol).put("data", atMost(MAX_FRAME_BYTES, data));
    return Handlers.data(callPeer(request, peer, addresses, timeout));
  }

  @Override
  public Duration ping(PeerId peer, List<String> addresses, Duration timeout)
      throws RequestFailed, InterruptedException {
    return Duration.ofNanos(
        callPeer(op("ping"), peer, addresses, timeout).path("roundTripNanos").asLong());
  }

  @Override
  public void onEvent(Consumer<HostEvent> listener) {
    listeners.add(listener);
  }

  @Override
  public CompletableFuture<Void> ended() {
    return ended.copy();
  }

  @Override
  public void close() {
    closed = true;
    listeners.close();
    child.stop();
    ended.complete(null);
  }

  private void dispatch(JsonNode line) {
    switch (line.path("type").asText()) {
      case "message" -> handlers.validate(line);
      case "request" -> handlers.respond(line);
      default -> listeners.publish(line);
    }
  }

  private void end() {
    listeners.close();
    var how = child.stop();
    if (!closed) {
      ended.completeExceptionally(new IOException("p2p has ended: " + how));
    }
  }

  private JsonNode call(ObjectNode call) {
    try {
      return connection.callUninterruptibly(call, LOCAL_CALL);
    } catch (Refused e) {
      throw unexpected(e);
    }
  }

  private JsonNode callPeer(ObjectNode call, PeerId peer, List<String> addresses, Duration timeout)
      throws RequestFailed, InterruptedException {
    // Strangers name the addresses, and an overlong line would end the program.
    var usable = addresses.stream().filter(address -> address.length() <= 512).limit(64).toList();
    call.put("peer", peer.text()).putPOJO("addresses", usable).put("timeoutMs", timeout.toMillis());
    try {
      return connection.call(call, timeout.plus(LOCAL_CALL));
    } catch (Refused e) {
      var reason =
          switch (e.code()) {
            case "unreachable" -> RequestFailed.Reason.UNREACHABLE;
            case "unsupported" -> RequestFailed.Reason.UNSUPPORTED;
            case "no_response" -> RequestFailed.Reason.NO_RESPONSE;
            default -> throw unexpected(e);
          };
      throw new RequestFailed(reason, e.getMessage());
    }
  }

  private static RuntimeException unexpected(Refused e) {
    return e.code().equals("invalid")
        ? new IllegalArgumentException(e.getMessage())
        : new UncheckedIOException(e.getMessage(), new IOException(e));
  }

  private static byte[] atMost(int bytes, byte[] data) {
    if (data.length > bytes) {
      throw new IllegalArgumentException(
          "The message has " + data.length + " bytes; the limit is " + bytes + ".");
    }
    return data;
  }

  private static ObjectNode op(String name) {
    return Json.object().put("op", name);
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }
}
