package network.mandala.p2p;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A running libp2p host. Thread-safe. Once it has ended, calls throw UncheckedIOException. Only the
 * calls that wait for another peer can be interrupted.
 */
public interface Host extends AutoCloseable {
  /** The largest gossip payload. The rest of a 64 KiB frame is for author, topic and signature. */
  int MAX_MESSAGE_BYTES = 63 * 1024;

  /** The largest request or response. */
  int MAX_FRAME_BYTES = 1 << 20;

  PeerId id();

  /** The multiaddrs at which others can dial it, without {@code /p2p/}. */
  List<String> addresses();

  /** The connected peers. */
  List<Peer> peers();

  Traffic traffic();

  /** Since the start. Once the host has ended, the last counts that were read. */
  default DroppedMessages droppedMessages() {
    return DroppedMessages.NONE;
  }

  /**
   * Joins a topic. The validator gets each message of another author once, possibly concurrently.
   * Only what it accepts is forwarded.
   */
  void subscribe(String topic, Function<GossipMessage, Verdict> validator);

  /** Sends to the peers that have joined the topic by now. Having none is no error. */
  void publish(String topic, byte[] data);

  /** Answers each request of a protocol. The handler may block, and is called concurrently. */
  void serve(String protocol, BiFunction<PeerId, byte[], byte[]> handler);

  /** Sends one request. Dials the addresses unless the peer is connected. */
  byte[] request(
      PeerId peer, List<String> addresses, String protocol, byte[] data, Duration timeout)
      throws RequestFailed, InterruptedException;

  /** The round-trip time. Dials the addresses unless the peer is connected. */
  Duration ping(PeerId peer, List<String> addresses, Duration timeout)
      throws RequestFailed, InterruptedException;

  /** Adds a listener, which must not block. */
  void onEvent(Consumer<HostEvent> listener);

  /** Completes when the host has stopped: exceptionally, unless it was closed. */
  CompletableFuture<Void> ended();

  @Override
  void close();
}
