package network.mandala.activator.caller;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;

/**
 * A pod of a tenant.
 *
 * @param name as the called program learns it; null: it may call nobody
 * @param aliases the address of each extra host name that it has
 * @param endsAt the end of its grace period; null unless it is terminating
 */
public record Caller(String namespace, String name, Map<String, String> aliases, Instant endsAt) {
  private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

  static Caller of(Pod pod) {
    var metadata = pod.getMetadata();
    var aliases = new HashMap<String, String>();
    for (var alias : pod.getSpec().getHostAliases()) {
      alias.getHostnames().forEach(it -> aliases.put(it.toLowerCase(Locale.ROOT), alias.getIp()));
    }
    var deletion = metadata.getDeletionTimestamp();
    return new Caller(
        metadata.getNamespace(),
        name(metadata.getLabels()),
        Map.copyOf(aliases),
        deletion == null ? null : Instant.parse(deletion));
  }

  /** The network policies give forks, sandboxed pods and builds no way to the project's agents. */
  private static String name(Map<String, String> labels) {
    if (labels.containsKey(LabelKeys.FORK)
        || labels.containsKey(LabelKeys.SANDBOX)
        || PodLabels.COMPONENT_BUILD.equals(labels.get(LabelKeys.COMPONENT))) {
      return null;
    }
    return Stream.of(LabelKeys.AGENT, LabelKeys.SPORE, LabelKeys.RUNNER)
        .filter(labels::containsKey)
        .map(label -> label.substring(label.indexOf('/') + 1) + ":" + labels.get(label))
        .findFirst()
        .orElse(null);
  }

  /** A pod that has ended still lists the addresses that it gave back. */
  static List<String> addresses(Pod pod) {
    var status = pod.getStatus();
    return status == null
            || ENDED.contains(String.valueOf(status.getPhase()))
            || Boolean.TRUE.equals(pod.getSpec().getHostNetwork())
        ? List.of()
        : status.getPodIPs().stream().map(PodIP::getIp).toList();
  }

  /** The one that has the address now, of the pods that list it; empty if that is in doubt. */
  static Optional<Caller> holder(List<Caller> pods, Instant now) {
    var live = pods.stream().filter(pod -> pod.endsAt == null || now.isBefore(pod.endsAt)).toList();
    var chosen = live.size() > 1 ? live.stream().filter(pod -> pod.endsAt == null).toList() : live;
    return chosen.size() == 1 ? Optional.of(chosen.getFirst()) : Optional.empty();
  }
}
