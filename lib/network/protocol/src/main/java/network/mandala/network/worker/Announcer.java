package network.mandala.network.worker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mandala.network.LocalPeer;
import network.mandala.network.directory.Directory;
import network.mandala.network.job.Capacity;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.message.Announce;
import network.mandala.network.message.ExecutionManifest;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.network.message.ProviderOffering;
import network.mandala.p2p.HostEvent;

/** Tells the network this peer's state: when it changes, when a peer joins, and in between. */
final class Announcer {
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  /** What is announced as soon as it changes. */
  private record State(
      List<String> models,
      List<Capacity.Gpu> gpus,
      int queueSize,
      boolean accepting,
      Optional<ProviderOffering> offering) {}

  private final LocalPeer peer;
  private final JobExecutor executor;
  private final WorkerSettings settings;
  private final Instant startedAt;
  private final AtomicBoolean peerJoined = new AtomicBoolean();
  private State announced;
  private Instant announcedAt = Instant.EPOCH;

  Announcer(LocalPeer peer, JobExecutor executor, WorkerSettings settings) {
    this.peer = peer;
    this.executor = executor;
    this.settings = settings;
    this.startedAt = peer.clock().instant();
  }

  void onEvent(HostEvent event) {
    if (event instanceof HostEvent.Joined(_, var topic)
        && (topic.equals(MessageType.ANNOUNCE.topic())
            || topic.equals(MessageType.PROVIDER.topic()))) {
      peerJoined.set(true);
    }
  }

  /** Not thread-safe. */
  void announceIfDue() {
    var now = peer.clock().instant();
    var capacity = executor.capacity();
    var state =
        new State(
            capacity.models(),
            capacity.gpus(),
            capacity.queueSize(),
            capacity.accepting(),
            settings.offering().get());
    if (!peerJoined.getAndSet(false)
        && state.equals(announced)
        && now.isBefore(announcedAt.plus(INTERVAL))) {
      return;
    }
    announced = state;
    announcedAt = now;
    long expiresAt = now.plus(Directory.LIFETIME).getEpochSecond();
    peer.gossip()
        .publish(
            MessageType.ANNOUNCE,
            describe(capacity).toJson(capacity, manifest(capacity)).put("expires_at", expiresAt));
    state
        .offering()
        .ifPresent(
            offering ->
                peer.gossip()
                    .publish(
                        MessageType.PROVIDER,
                        ProviderAnnouncement.toJson(offering, uptime())
                            .put("expires_at", expiresAt)));
  }

  Announce describe(Capacity capacity) {
    return new Announce(
        peer.id(),
        settings.name(),
        peer.host().addresses(),
        capacity.models(),
        capacity.queueCapacity(),
        capacity.queueSize(),
        capacity.accepting(),
        uptime(),
        peer.host().peers().size());
  }

  ObjectNode manifest(Capacity capacity) {
    return ExecutionManifest.sign(capacity.models(), startedAt, peer.key());
  }

  Duration uptime() {
    var uptime = Duration.between(startedAt, peer.clock().instant());
    return uptime.isNegative() ? Duration.ZERO : uptime;
  }
}
