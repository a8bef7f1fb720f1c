package network.mandala.operator.quota;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.reconcile.Labels;
import network.mandala.webhook.rule.Quantities;

/** Which quotas one more pod would exceed, and what uses them. Pure. */
public final class QuotaShortage {

  private static final int NAMED_CONSUMERS = 5;

  private final List<ResourceQuota> quotas;
  private final List<Pod> neighbors;
  private final Map<String, BigDecimal> needed;

  private QuotaShortage(
      List<ResourceQuota> quotas, List<Pod> neighbors, Map<String, BigDecimal> needed) {
    this.quotas = quotas;
    this.neighbors = neighbors;
    this.needed = needed;
  }

  /** Ignores quotas and pods of other namespaces. */
  public static QuotaShortage of(
      String namespace, List<ResourceQuota> quotas, List<Pod> neighbors, PodSpec pod) {
    return of(namespace, quotas, neighbors, needs(pod));
  }

  /** The same for one more volume. */
  public static QuotaShortage ofVolume(String namespace, List<ResourceQuota> quotas, String size) {
    var bytes = Quantity.parse(size).getNumericalAmount();
    return of(namespace, quotas, List.of(), Map.of("requests.storage", bytes));
  }

  private static QuotaShortage of(
      String namespace,
      List<ResourceQuota> quotas,
      List<Pod> neighbors,
      Map<String, BigDecimal> needed) {
    return new QuotaShortage(
        quotas.stream()
            .filter(quota -> namespace.equals(quota.getMetadata().getNamespace()))
            .toList(),
        neighbors.stream()
            .filter(other -> namespace.equals(other.getMetadata().getNamespace()))
            .toList(),
        needed);
  }

  /** Empty when everything fits. */
  public String words() {
    return quotas.stream().flatMap(this::exceeded).collect(Collectors.joining("; "));
  }

  private Stream<String> exceeded(ResourceQuota quota) {
    var words = new ArrayList<String>();
    if (quota.getStatus() == null || quota.getStatus().getHard() == null) {
      return Stream.empty();
    }
    for (var entry : new TreeMap<>(quota.getStatus().getHard()).entrySet()) {
      var need = needed.get(entry.getKey());
      var hard = entry.getValue();
      var used =
          quota.getStatus().getUsed() == null
              ? null
              : quota.getStatus().getUsed().get(entry.getKey());
      if (need == null || used == null) {
        continue;
      }
      if (used.getNumericalAmount().add(need).compareTo(hard.getNumericalAmount()) > 0) {
        words.add(
            "%s of %s %s is used%s, and %s more is needed"
                .formatted(
                    used,
                    hard,
                    title(entry.getKey()),
                    consumers(entry.getKey()),
                    Quantities.format(need)));
      }
    }
    return words.stream();
  }

  /** Whether the pod alone exceeds a quota. */
  public boolean canNeverFit() {
    return quotas.stream()
        .filter(quota -> quota.getStatus() != null && quota.getStatus().getHard() != null)
        .flatMap(quota -> quota.getStatus().getHard().entrySet().stream())
        .anyMatch(
            hard ->
                needed.containsKey(hard.getKey())
                    && needed.get(hard.getKey()).compareTo(hard.getValue().getNumericalAmount())
                        > 0);
  }

  /** The largest consumers: {@code " (agent big 4Gi, build of py 1Gi)"}. */
  private String consumers(String resource) {
    var use = new LinkedHashMap<String, BigDecimal>();
    for (var pod : neighbors) {
      if (isOver(pod)) {
        continue;
      }
      var amount = needs(pod.getSpec()).get(resource);
      if (amount != null && amount.signum() > 0) {
        use.merge(consumer(pod), amount, BigDecimal::add);
      }
    }
    if (use.isEmpty()) {
      return "";
    }
    return use.entrySet().stream()
        .sorted(Map.Entry.<String, BigDecimal>comparingByValue(Comparator.reverseOrder()))
        .limit(NAMED_CONSUMERS)
        .map(entry -> entry.getKey() + " " + Quantities.format(entry.getValue()))
        .collect(Collectors.joining(", ", " (", ")"));
  }

  private static String consumer(Pod pod) {
    var labels = pod.getMetadata().getLabels();
    if (labels.containsKey(LabelKeys.RUNNER)) {
      return "runner " + labels.get(LabelKeys.RUNNER);
    }
    var agent = labels.getOrDefault(LabelKeys.AGENT, pod.getMetadata().getName());
    return switch (labels.getOrDefault(LabelKeys.COMPONENT, "")) {
      case Labels.COMPONENT_BUILD -> "build of " + agent;
      case PodLabels.COMPONENT_EGRESS -> "egress proxy of " + agent;
      case Labels.COMPONENT_FRONTEND -> "frontend of " + agent;
      case Labels.COMPONENT_DATABASE, Labels.COMPONENT_DATABASE_JOB ->
          "database %s of %s".formatted(labels.get(LabelKeys.DATABASE), agent);
      default -> "agent " + agent;
    };
  }

  private static boolean isOver(Pod pod) {
    var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
    return "Succeeded".equals(phase) || "Failed".equals(phase);
  }

  /** A pod's usage by quota resource name. */
  private static Map<String, BigDecimal> needs(PodSpec pod) {
    var needs = new TreeMap<String, BigDecimal>();
    pod.getContainers()
        .forEach(
            container -> amounts(container).forEach((k, v) -> needs.merge(k, v, BigDecimal::add)));
    pod.getInitContainers()
        .forEach(
            container -> amounts(container).forEach((k, v) -> needs.merge(k, v, BigDecimal::max)));
    needs.put("pods", BigDecimal.ONE);
    needs.put("count/pods", BigDecimal.ONE);
    return needs;
  }

  private static Map<String, BigDecimal> amounts(Container container) {
    var amounts = new TreeMap<String, BigDecimal>();
    var resources = container.getResources();
    if (resources != null) {
      add(amounts, "requests.", resources.getRequests());
      add(amounts, "limits.", resources.getLimits());
    }
    return amounts;
  }

  private static void add(
      Map<String, BigDecimal> amounts, String prefix, Map<String, Quantity> quantities) {
    if (quantities != null) {
      quantities.forEach(
          (name, quantity) -> amounts.put(prefix + name, quantity.getNumericalAmount()));
    }
  }

  private static String title(String resource) {
    return resource.startsWith("requests.")
        ? resource.substring("requests.".length())
        : resource.startsWith("limits.")
            ? resource.substring("limits.".length()) + " limit"
            : resource.substring(resource.indexOf('/') + 1);
  }
}
