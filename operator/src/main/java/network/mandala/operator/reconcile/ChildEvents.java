package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * Turns the events of children into few reconciles, and loses none. An event asks for nothing if a
 * reconcile has yet to begin; the SDK would run a second one. An event that can wait is delayed,
 * and is settled by any reconcile that begins meanwhile. Thread-safe.
 */
public final class ChildEvents {

  private static final Object CURRENT = new Object();

  private final Consumer<ResourceID> reconcile;
  private final Executor delayed;

  /** By primary: CURRENT, or the token of a delayed event. Without an entry, a reconcile is due. */
  private final Map<ResourceID, Object> states = new ConcurrentHashMap<>();

  /**
   * @param reconcile asks the SDK for one
   */
  public ChildEvents(Consumer<ResourceID> reconcile, Executor delayed) {
    this.reconcile = reconcile;
    this.delayed = delayed;
  }

  /**
   * Takes over the events of a source that has not started.
   *
   * @param canWait gets a child and its earlier version, which is null for a new one
   */
  public <R extends HasMetadata> void route(
      InformerEventSource<R, ?> source, BiPredicate<HasMetadata, HasMetadata> canWait) {
    var primaries = source.configuration().getSecondaryToPrimaryMapper();
    var matters = source.configuration().getInformerConfig().getOnUpdateFilter();
    source.setOnAddFilter(
        child -> {
          primaries
              .toPrimaryResourceIDs(child)
              .forEach(canWait.test(child, null) ? this::soon : this::now);
          return false;
        });
    source.setOnUpdateFilter(
        (child, before) -> {
          if (matters == null || matters.accept(child, before)) {
            primaries
                .toPrimaryResourceIDs(child)
                .forEach(canWait.test(child, before) ? this::soon : this::now);
          }
          return false;
        });
    source.setOnDeleteFilter(
        (child, _) -> {
          primaries.toPrimaryResourceIDs(child).forEach(this::now);
          return false;
        });
  }

  /** Call it before each reconcile or cleanup reads a child. */
  public void began(ResourceID primary) {
    states.put(primary, CURRENT);
  }

  /** Call it when a cleanup is done. */
  public void forget(ResourceID primary) {
    states.remove(primary);
  }

  void now(ResourceID primary) {
    if (states.remove(primary) != null) {
      reconcile.accept(primary);
    }
  }

  void soon(ResourceID primary) {
    var token = new Object();
    if (states.replace(primary, CURRENT, token)) {
      delayed.execute(
          () -> {
            if (states.remove(primary, token)) {
              reconcile.accept(primary);
            }
          });
    }
  }
}
