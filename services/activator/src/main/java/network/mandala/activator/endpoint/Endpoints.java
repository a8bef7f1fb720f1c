package network.mandala.activator.endpoint;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.proxy.Endpoint;

/** Reads EndpointSlices. An entry without an address or a port is left out. */
public final class Endpoints {

  /** Selects slices managed by Kubernetes; a handwritten one could point anywhere. */
  public static final Map<String, String> OF_PODS =
      Map.of("endpointslice.kubernetes.io/managed-by", "endpointslice-controller.k8s.io");

  private Endpoints() {}

  /** The name of the Service of a slice. */
  public static String service(EndpointSlice slice) {
    return slice.getMetadata().getLabels().getOrDefault("kubernetes.io/service-name", "");
  }

  /** Distinct ready pods that are not terminating, sorted. An unset condition means ready. */
  public static List<Endpoint> ready(Collection<EndpointSlice> slices) {
    return matching(slices, it -> it == null || !Boolean.FALSE.equals(it.getReady()));
  }

  /**
   * Pods that are neither ready nor terminating, of slices with {@link LabelKeys#READY_BY_PORT}.
   */
  public static List<Endpoint> starting(Collection<EndpointSlice> slices) {
    return matching(
        slices.stream()
            .filter(slice -> slice.getMetadata().getLabels().containsKey(LabelKeys.READY_BY_PORT))
            .toList(),
        it ->
            it != null
                && Boolean.FALSE.equals(it.getReady())
                && !Boolean.TRUE.equals(it.getTerminating()));
  }

  /** Serving pods, including terminating ones. */
  public static List<Endpoint> serving(Collection<EndpointSlice> slices) {
    return matching(slices, it -> it != null && Boolean.TRUE.equals(it.getServing()));
  }

  /** A pod with two addresses is in slices of both kinds, and counts once. */
  private static List<Endpoint> matching(
      Collection<EndpointSlice> slices, Predicate<EndpointConditions> wanted) {
    var four = matching(slices, "IPv4", wanted);
    return four.isEmpty() ? matching(slices, "IPv6", wanted) : four;
  }

  private static List<Endpoint> matching(
      Collection<EndpointSlice> slices, String type, Predicate<EndpointConditions> wanted) {
    return slices.stream()
        .filter(slice -> type.equals(slice.getAddressType()))
        .flatMap(
            slice ->
                port(slice).stream()
                    .flatMap(
                        port ->
                            addresses(slice, wanted).map(address -> new Endpoint(address, port))))
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<String> addresses(
      EndpointSlice slice, Predicate<EndpointConditions> wanted) {
    return all(slice.getEndpoints())
        .filter(endpoint -> wanted.test(endpoint.getConditions()))
        .flatMap(endpoint -> all(endpoint.getAddresses()).limit(1));
  }

  /**
   * That of the label, the only one, or the one for requests: a slice has its ports in any order.
   */
  private static Optional<Integer> port(EndpointSlice slice) {
    var labels = slice.getMetadata() == null ? null : slice.getMetadata().getLabels();
    if (labels != null && labels.containsKey(LabelKeys.POD_PORT)) {
      return Optional.of(Integer.valueOf(labels.get(LabelKeys.POD_PORT)));
    }
    return all(slice.getPorts())
        .filter(
            port ->
                slice.getPorts().size() == 1
                    || AgentActivity.SERVICE_PORT_NAME.equals(port.getName()))
        .findFirst()
        .map(port -> port.getPort());
  }

  /** Kubernetes writes null for the lists of a Service without pods. */
  private static <T> Stream<T> all(List<T> list) {
    return list == null ? Stream.empty() : list.stream();
  }
}
