package network.mandala.kubernetes;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.function.Consumer;

/** Reports which resource in an informer's cache has changed, but not how. */
public record AnyChange<T>(Consumer<T> listener) implements ResourceEventHandler<T> {

  @Override
  public void onAdd(T resource) {
    listener.accept(resource);
  }

  @Override
  public void onUpdate(T before, T resource) {
    listener.accept(resource);
  }

  @Override
  public void onDelete(T resource, boolean finalStateUnknown) {
    listener.accept(resource);
  }
}
