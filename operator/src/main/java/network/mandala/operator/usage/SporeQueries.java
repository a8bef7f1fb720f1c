package network.mandala.operator.usage;

import network.mandala.crds.project.Namespaces;
import network.mandala.operator.config.PrometheusConfig;

/**
 * The PromQL queries, each covering all spores. Any pod can export any metric, so they match only
 * scrapes whose labels a tenant cannot choose.
 */
final class SporeQueries {

  private static final String POD_OF_A_SPORE = "(.+)-(?:blue|green)-[^-]+-[^-]+";

  private final PrometheusConfig config;

  SporeQueries(PrometheusConfig config) {
    this.config = config;
  }

  /** Seconds of processor time within the last hour. */
  String cpuSeconds() {
    return bySpore(pods().cpu("increase", "1h"));
  }

  /** Byte-minutes in the last hour. */
  String memoryByteMinutes() {
    return bySpore("sum_over_time(%s[1h:1m])".formatted(pods().memoryBytes()));
  }

  /**
   * The p99 time to first byte. If Prometheus sets namespace to the scraped pod's, the spore's is
   * in exported_namespace.
   */
  String p99Seconds() {
    return "histogram_quantile(0.99, sum by (namespace, exported_namespace, app, le)"
        + " (rate(mandala_edge_answer_seconds_bucket{%s}[5m])))".formatted(config.edge());
  }

  private PodSeries pods() {
    return new PodSeries(
        "%s,namespace=~\"%s.+\",pod=~\"%s\""
            .formatted(config.cadvisor(), Namespaces.PREFIX, POD_OF_A_SPORE),
        "spore");
  }

  private static String bySpore(String values) {
    return "sum by (namespace, app) (label_replace(%s, \"app\", \"$1\", \"pod\", \"%s\"))"
        .formatted(values, POD_OF_A_SPORE);
  }
}
