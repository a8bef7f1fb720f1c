package network.mandala.market.capacity;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Listable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sums what the nodes have left. It lists in pages and keeps no pod, so that a large cluster fits
 * the market's memory. One thread refreshes; any thread may read.
 */
public final class ClusterCapacity {
  private static final Logger log = LoggerFactory.getLogger(ClusterCapacity.class);
  private static final long PAGE_SIZE = 250;
  private static final String HOLDING_RESOURCES =
      "spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed";

  private final KubernetesClient client;
  private volatile Resources free;
  private boolean hasWarned;

  public ClusterCapacity(KubernetesClient client) {
    this.client = client;
  }

  /** Empty unless the last refresh succeeded. */
  public Optional<Resources> free() {
    return Optional.ofNullable(free);
  }

  public void refresh() {
    try {
      free = load();
      hasWarned = false;
    } catch (KubernetesClientException e) {
      free = null;
      if (!hasWarned) {
        log.warn(
            "No free capacity is announced: listing nodes and pods failed with status {}. For 403, allow the market to list them.",
            e.getCode());
        hasWarned = true;
      }
    }
  }

  private Resources load() {
    var requested = new HashMap<String, Resources>();
    forEach(
        client.pods().inAnyNamespace(),
        HOLDING_RESOURCES,
        pod ->
            requested.merge(
                pod.getSpec().getNodeName(),
                Resources.requestedBy(pod.getSpec()),
                Resources::plus));
    var left = new ArrayList<Resources>();
    forEach(
        client.nodes(),
        null,
        node ->
            left.add(
                NodeCapacity.free(
                    node, requested.getOrDefault(node.getMetadata().getName(), Resources.NONE))));
    return left.stream().reduce(Resources.NONE, Resources::plus);
  }

  private static <T extends HasMetadata> void forEach(
      Listable<? extends KubernetesResourceList<T>> kind,
      String fieldSelector,
      Consumer<T> action) {
    String next = null;
    do {
      var page =
          kind.list(
              new ListOptionsBuilder()
                  .withFieldSelector(fieldSelector)
                  .withLimit(PAGE_SIZE)
                  .withContinue(next)
                  .build());
      page.getItems().forEach(action);
      next = page.getMetadata().getContinue();
    } while (next != null && !next.isEmpty());
  }
}
