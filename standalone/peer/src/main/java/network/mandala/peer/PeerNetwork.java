package network.mandala.peer;

import java.io.IOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.network.LocalPeer;
import network.mandala.p2p.Host;
import network.mandala.p2p.HostEvent;
import network.mandala.p2p.HostSettings;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.P2pProcess;
import network.mandala.p2p.P2pProgram;
import network.mandala.peer.config.PeerConfig;
import network.mandala.peer.config.Setting;
import network.mandala.peer.monitor.NetworkCounts;
import network.mandala.peer.monitor.RecentErrors;
import network.mandala.terminal.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A peer's libp2p host, whose connections it logs and counts. Thread-safe. */
final class PeerNetwork implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PeerNetwork.class);

  private final LocalPeer peer;
  private final RecentErrors errors;
  private final AtomicLong disconnections = new AtomicLong();

  /** Reported once, until a peer connects. */
  private final Set<String> undialable = ConcurrentHashMap.newKeySet();

  private PeerNetwork(LocalPeer peer, RecentErrors errors) {
    this.peer = peer;
    this.errors = errors;
  }

  /** Returns once it listens. Bootstrap peers are dialed in the background, again and again. */
  static PeerNetwork join(PeerConfig config, Path keyFile, RecentErrors errors, Clock clock) {
    var key = key(keyFile);
    var address = InetAddress.ofLiteral(config.text(Setting.LISTEN_HOST));
    int wanted = config.count(Setting.LISTEN_PORT);
    Host host =
        Ports.bindFirst(
            wanted == 0 ? Ports.forPeers(address) : IntStream.of(wanted),
            port -> P2pProcess.start(settings(config, keyFile, address, port)),
            e -> failure(e, config.text(Setting.LISTEN_HOST), wanted));
    var network = new PeerNetwork(LocalPeer.join(host, key, clock), errors);
    host.onEvent(network::onEvent);
    return network;
  }

  private static Ed25519PrivateKey key(Path file) {
    try {
      return KeyFile.loadOrCreate(file);
    } catch (IOException e) {
      throw new Failure("The key file %s cannot be used\n%s".formatted(file, Failure.words(e)), e);
    }
  }

  private static HostSettings settings(
      PeerConfig config, Path keyFile, InetAddress address, int port) throws IOException {
    var listen =
        "/%s/%s/tcp/%s"
            .formatted(
                address instanceof Inet6Address ? "ip6" : "ip4", address.getHostAddress(), port);
    return new HostSettings(
        P2pProgram.find(),
        keyFile,
        List.of(listen),
        config.values(Setting.ANNOUNCE_ADDRESSES),
        config.values(Setting.BOOTSTRAP_PEERS),
        config.isOn(Setting.ENABLE_MDNS),
        config.isOn(Setting.AUTO_ACCEPT_PEERS),
        config.count(Setting.MAX_PEERS),
        config.seconds(Setting.CONNECTION_TIMEOUT_SECS),
        config.seconds(Setting.GOSSIPSUB_HEARTBEAT_INTERVAL_SECS));
  }

  private static Failure failure(IOException e, String host, int port) {
    return e instanceof BindException
        ? new Failure(
            "Failed to bind to port %d\nIt is in use on %s. Choose another one, or let --port 0 choose."
                .formatted(port, host),
            e)
        : new Failure("The network did not start\n" + Failure.words(e), e);
  }

  private void onEvent(HostEvent event) {
    switch (event) {
      case HostEvent.Connected(var other) -> {
        undialable.clear();
        log.info("Connected to {}", other);
      }
      case HostEvent.Disconnected(var other) -> {
        disconnections.incrementAndGet();
        log.info("Disconnected from {}", other);
      }
      case HostEvent.DialFailed(var address, var error) -> {
        if (undialable.add(address)) {
          errors.add("network", "Failed to dial bootstrap peer " + address);
          log.warn(
              "Error: Failed to dial bootstrap peer {}; trying again. Is it running and reachable? {}",
              address,
              error);
        }
      }
      case HostEvent.Joined(var other, var topic) -> log.trace("{} has joined {}", other, topic);
    }
  }

  LocalPeer peer() {
    return peer;
  }

  NetworkCounts counts() {
    int active = peer.host().peers().size();
    long ended = disconnections.get();
    var gossip = peer.gossip().counts();
    var traffic = peer.host().traffic();
    return new NetworkCounts(
        active,
        active + ended,
        ended,
        gossip.sent(),
        gossip.received(),
        traffic.sentBytes(),
        traffic.receivedBytes());
  }

  @Override
  public void close() {
    peer.host().close();
  }
}
