package network.mandala.gateway.cluster;

import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.pool.Slot;
import network.mandala.inference.client.ModelBackend;
import network.mandala.inference.client.RunnerFailed;

/** A slot on a pod. If the pod does not start the call, it is retried once on another pod. */
final class PodSlot implements Slot {
  private final Pool pool;
  private final String project;
  private final Function<URI, ModelBackend> open;
  private final AtomicBoolean given = new AtomicBoolean();
  private URI pod;

  /**
   * @param project empty if the caller has none
   */
  PodSlot(Pool pool, String project, URI pod, Function<URI, ModelBackend> open) {
    this.pool = pool;
    this.project = project;
    this.pod = pod;
    this.open = open;
  }

  @Override
  public ServedModel model() {
    return pool.model();
  }

  @Override
  public void close() {
    if (!given.getAndSet(true)) {
      pool.slots().release(pod, project);
    }
  }

  @Override
  public <T> T run(Function<ModelBackend, T> work) {
    try {
      return work.apply(open.apply(pod));
    } catch (RunnerFailed e) {
      if (!e.isRetryable()) {
        throw e;
      }
      pod = pool.slots().failOver(pod);
      return work.apply(open.apply(pod));
    }
  }
}
