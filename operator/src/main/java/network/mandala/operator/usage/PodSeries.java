package network.mandala.operator.usage;

/**
 * Queries what whole pods use, with one value for each. A sandbox such as gVisor runs in the pod's
 * control group, so its containers have no CPU series, and their memory is zero.
 *
 * @param matchers label matchers for the scrapes and the pods
 * @param container only pods with a container of this name count
 */
record PodSeries(String matchers, String container) {
  private static final String MEMORY = "container_memory_working_set_bytes";

  /** A function such as rate, of the seconds of CPU in a range such as 5m. */
  String cpu(String function, String range) {
    return each(function, "container_cpu_usage_seconds_total", range);
  }

  /** The short range keeps a stopped pod from counting for the whole lookback period. */
  String memoryBytes() {
    return each("last_over_time", MEMORY, "2m");
  }

  private String each(String function, String metric, String range) {
    var used =
        "%s(%s{%s,container=~\"|%s\"}[%s])".formatted(function, metric, matchers, container, range);
    var withContainer =
        "last_over_time(%s{%s,container=\"%s\"}[%s])".formatted(MEMORY, matchers, container, range);
    // The pod's own series is the largest, because it includes the others.
    return "(max by (namespace, pod) (%s) and on (namespace, pod) %s)"
        .formatted(used, withContainer);
  }
}
