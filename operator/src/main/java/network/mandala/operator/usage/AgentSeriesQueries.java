package network.mandala.operator.usage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Map;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.SeriesRange;
import network.mandala.operator.config.PrometheusConfig;
import network.mandala.prometheus.PromQuery;
import network.mandala.prometheus.Samples;

/** Reads an agent's usage over time. */
record AgentSeriesQueries(PrometheusConfig config, Samples prometheus) {
  /** Holds two samples at the usual scrape intervals. */
  private static final int SHORTEST_RATE_SECONDS = 120;

  /** Each figure by epoch seconds, as {@link SeriesRange} describes it. */
  ObjectNode measure(String namespace, String agent, SeriesRange range, Instant now) {
    var end = Instant.ofEpochSecond(range.end(now));
    var figures = Json.object().put("end", end.getEpochSecond());
    queries(namespace, agent, range.stepSeconds())
        .forEach(
            (figure, promql) -> {
              var values = figures.putObject(figure);
              var overTime =
                  "(%s)[%dm:%ds]".formatted(promql, range.minutes(), range.stepSeconds());
              prometheus.ask(
                  new PromQuery(overTime, end, Measurements.ANY_SAMPLE),
                  series -> {
                    for (int i = 0; i < series.count(); i++) {
                      values.put(
                          Long.toString(series.millis(i) / 1000), Math.round(series.value(i)));
                    }
                  });
            });
    return figures;
  }

  private Map<String, String> queries(String namespace, String agent, int stepSeconds) {
    // By name, because most pods of the period are gone. A longer agent's name has another dash.
    var usage =
        new PodSeries(
            "%s,namespace=\"%s\",pod=~\"%s-[a-z0-9]+-[a-z0-9]{5}\""
                .formatted(config.cadvisor(), namespace, agent),
            "agent");
    var requests = config.requests().replace("NAMESPACE", namespace).replace("AGENT", agent);
    // A mean over more than the step would understate a young pod.
    var rate = stepSeconds < SHORTEST_RATE_SECONDS ? "irate" : "rate";
    var range = Math.max(stepSeconds, SHORTEST_RATE_SECONDS) + "s";
    return Map.of(
        "cpuMillicores", "1000 * sum" + usage.cpu(rate, range),
        "memoryBytes", "sum" + usage.memoryBytes(),
        "requests",
            "sum(%1$s - (%1$s offset %2$ds) >= 0 or %1$s)".formatted(requests, stepSeconds));
  }
}
