package network.mandala.gateway.offload;

import java.util.List;
import java.util.function.Function;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.pool.Slot;
import network.mandala.inference.client.ModelBackend;

/** The slot of an offloaded call. */
record PeerSlot(ServedModel model, List<Peer> peers, Runnable onClose) implements Slot {
  @Override
  public <T> T run(Function<ModelBackend, T> work) {
    return work.apply(new PeerBackend(model, peers));
  }

  @Override
  public void close() {
    onClose.run();
  }
}
