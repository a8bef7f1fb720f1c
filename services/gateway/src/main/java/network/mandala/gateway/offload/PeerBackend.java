package network.mandala.gateway.offload;

import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.request.Refused;
import network.mandala.inference.client.Completion;
import network.mandala.inference.client.CompletionRequest;
import network.mandala.inference.client.ModelBackend;
import network.mandala.inference.client.ModelFacts;
import network.mandala.inference.client.RunnerFailed;

/** Tries peers in order for one call. They share the local model's timeout. */
final class PeerBackend implements ModelBackend {
  private final ServedModel model;
  private final List<Peer> peers;
  private boolean begun;

  PeerBackend(ServedModel model, List<Peer> peers) {
    this.model = model;
    this.peers = peers;
  }

  @Override
  public Completion infer(CompletionRequest request) {
    return first((peer, atMost) -> peer.infer(request, atMost));
  }

  /** Once output has been forwarded, no other peer is tried. */
  @Override
  public Completion stream(CompletionRequest request, Consumer<String> deltas) {
    return first(
        (peer, atMost) ->
            peer.stream(
                request,
                atMost,
                delta -> {
                  begun = true;
                  deltas.accept(delta);
                }));
  }

  private Completion first(BiFunction<PeerClient, Duration, Completion> call) {
    long end = System.nanoTime() + model.limits().timeout().toNanos();
    for (var peer : peers) {
      var left = Duration.ofNanos(end - System.nanoTime());
      try {
        return peer.ask(client -> call.apply(client, left));
      } catch (RunnerFailed e) {
        if (begun || e.isTimeout()) {
          throw e;
        }
      }
    }
    throw Refused.capacityExhausted();
  }

  @Override
  public List<ModelFacts> models() {
    return List.of(new ModelFacts(model.id(), model.contextWindow()));
  }

  @Override
  public boolean isHealthy() {
    return true;
  }
}
