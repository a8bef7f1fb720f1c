package network.mandala.network;

import java.time.Clock;
import java.time.Duration;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.network.directory.Directory;
import network.mandala.network.directory.Sightings;
import network.mandala.network.gossip.Gossip;
import network.mandala.network.message.MessageType;
import network.mandala.network.query.QueryServer;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;

/**
 * This process as a member of the network. It forwards gossip and keeps a {@link Directory}; a
 * worker or a buyer is built on it. It ends with its host.
 */
public record LocalPeer(
    Host host,
    Ed25519PrivateKey key,
    Clock clock,
    Gossip gossip,
    QueryServer queries,
    Directory directory) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * @param key the host's
   */
  public static LocalPeer join(Host host, Ed25519PrivateKey key, Clock clock) {
    var peer =
        new LocalPeer(
            host,
            key,
            clock,
            new Gossip(host, key, clock),
            new QueryServer(clock),
            new Directory(host, clock));
    peer.gossip.addListener(peer.directory::add);
    peer.queries.handle("list_providers", (_, _) -> peer.directory.share());
    peer.queries.handle(Sightings.QUERY, (_, _) -> peer.directory.sightings().share());
    peer.queries.serve(host);
    peer.gossip.subscribe();
    return peer;
  }

  public PeerId id() {
    return host.id();
  }

  /** Waits until a connected peer has joined the topic. Returns false if none has in time. */
  public boolean awaitPeer(MessageType topic, Duration timeout) throws InterruptedException {
    var deadline = clock.instant().plus(timeout);
    while (host.peers().stream().noneMatch(peer -> peer.topics().contains(topic.topic()))) {
      if (clock.instant().isAfter(deadline)) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return true;
  }
}
