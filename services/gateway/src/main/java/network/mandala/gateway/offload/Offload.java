package network.mandala.gateway.offload;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.pool.Slot;
import network.mandala.gateway.request.InferenceRequest;
import network.mandala.gateway.request.Refused;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.gateway.telemetry.Tracing;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.inference.client.RunnerClient;

/**
 * Finds peers for signed calls that get no local slot. Thread-safe.
 *
 * <p>Peers are named, because an auction's bids bind nobody, and a router would show the prompt to
 * unknown parties. A peer's prices are compared, but not enforced.
 */
public final class Offload {
  private final OffloadSettings settings;
  private final Pools pools;
  private final List<Peer> peers;

  /** The request IDs that peers are working on. */
  private final Set<String> offloaded = ConcurrentHashMap.newKeySet();

  /**
   * @param key signs the requests to peers
   */
  public Offload(
      OffloadSettings settings,
      String nodeId,
      EnvelopePrivateKey key,
      Pools pools,
      GatewayMetrics metrics,
      Tracing tracing,
      Clock clock) {
    this.settings = settings;
    this.pools = pools;
    var http = RunnerClient.http();
    this.peers =
        settings.peers().entrySet().stream()
            .map(
                peer ->
                    new PeerClient(
                        peer.getKey(), peer.getValue(), nodeId, key, http, tracing, clock))
            .map(client -> new Peer(client, metrics, clock))
            .toList();
  }

  /**
   * Takes a slot with peers. Close it when the call ends.
   *
   * @throws Refused 429 {@code capacity-exhausted} if no peer may take the call
   */
  public Slot take(InferenceRequest request, String keyId, ServedModel model) {
    var eligible = mayOffload(request, keyId, model) ? eligible(request, model) : List.<Peer>of();
    if (eligible.isEmpty() || !offloaded.add(request.requestId())) {
      throw Refused.capacityExhausted();
    }
    return new PeerSlot(model, eligible, () -> offloaded.remove(request.requestId()));
  }

  /**
   * Allows one hop. Older peers do not mark forwarded calls, so also exclude calls that a peer
   * signed. A project's private model is never offloaded.
   */
  private boolean mayOffload(InferenceRequest request, String keyId, ServedModel model) {
    return !request.offloaded()
        && settings.peers().keySet().stream().noneMatch(peer -> peer.text().equals(keyId))
        && pools
            .find(model.id(), Optional.empty())
            .filter(shared -> shared.owner().equals(model.owner()))
            .isPresent();
  }

  /** Least busy first, with ties broken randomly. */
  private List<Peer> eligible(InferenceRequest request, ServedModel model) {
    try (var refreshes = Executors.newVirtualThreadPerTaskExecutor()) {
      peers.forEach(peer -> refreshes.execute(peer::refresh));
    }
    var eligible = new ArrayList<>(peers);
    // Prices are compared as both sides announce them: in Bitcoin.
    var announced = pools.find(model.id(), Optional.empty());
    eligible.removeIf(
        peer -> announced.isEmpty() || !peer.mayTake(request, announced.get(), settings));
    Collections.shuffle(eligible);
    eligible.sort(Comparator.comparingDouble(Peer::utilization));
    return eligible;
  }
}
