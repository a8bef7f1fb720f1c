package network.mandala.activator.edge;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mandala.activator.endpoint.Endpoints;
import network.mandala.proxy.Endpoint;

/** Computes routes from Spores and EndpointSlices. */
final class RouteTable {

  private RouteTable() {}

  /**
   * Of several spores of one name the oldest has the path; of the same second, the one that the
   * operator says has it.
   */
  static <T extends HasMetadata> Optional<T> owner(Collection<T> ofOneName) {
    return ofOneName.stream()
        .min(
            Comparator.comparing(RouteTable::created)
                .thenComparing(spore -> spore.getMetadata().getUid()));
  }

  private static Instant created(HasMetadata spore) {
    return Instant.parse(spore.getMetadata().getCreationTimestamp());
  }

  /** The distinct ready instances, sorted. Falls back to terminating ones that still serve. */
  static List<Endpoint> endpoints(Collection<EndpointSlice> slices) {
    var ready = Endpoints.ready(slices);
    return ready.isEmpty() ? Endpoints.serving(slices) : ready;
  }
}
