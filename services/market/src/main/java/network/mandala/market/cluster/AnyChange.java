package network.mandala.market.cluster;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;

/** Reports that an informer's cache has changed, but not how. */
record AnyChange<T>(Runnable listener) implements ResourceEventHandler<T> {

  @Override
  public void onAdd(T resource) {
    listener.run();
  }

  @Override
  public void onUpdate(T before, T resource) {
    listener.run();
  }

  @Override
  public void onDelete(T resource, boolean finalStateUnknown) {
    listener.run();
  }
}
