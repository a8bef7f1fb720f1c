package network.mandala.operator.config;

import java.time.Duration;
import network.mandala.prometheus.PrometheusSettings;
import network.mandala.runtime.config.ConfigReader;

/**
 * Where the resource usage and latency of spores are queried.
 *
 * @param server its URL is null if nothing is measured
 * @param interval between queries, each of which covers all spores
 * @param cadvisor label matchers for the kubelets' /metrics/cadvisor scrapes
 * @param edge label matchers for the edge proxy's scrapes
 */
public record PrometheusConfig(
    PrometheusSettings server, Duration interval, String cadvisor, String edge, String requests) {
  private static final long MAX_RESPONSE_BYTES = 64L << 20;

  static PrometheusConfig read(ConfigReader in) {
    return new PrometheusConfig(
        new PrometheusSettings(
            in.uriOrNull(
                "prometheus.url",
                "base URL of a Prometheus-compatible API; if unset, spores are not measured"),
            in.pathOrNull("prometheus.caFile", "CA bundle (PEM) for that server"),
            in.pathOrNull("prometheus.tokenFile", "file with a bearer token, read for each query"),
            in.text("prometheus.tenantHeader", "X-Scope-OrgID", "header for the tenant"),
            in.text("prometheus.tenant", "", "tenant ID, for servers such as Mimir"),
            in.duration("prometheus.timeout", Duration.ofSeconds(30), "timeout of a query"),
            MAX_RESPONSE_BYTES),
        in.duration("prometheus.interval", Duration.ofMinutes(1), "how often spores are measured"),
        in.text(
            "prometheus.cadvisor",
            "job=\"cadvisor\"",
            "label matchers for the kubelets' /metrics/cadvisor scrapes"),
        in.text(
            "prometheus.edge",
            "namespace=\"mandala-system\",pod=~\"mandala-activator-.*\"",
            "label matchers for the edge proxy's scrapes"),
        in.text(
            "prometheus.requests",
            "traefik_service_requests_total{namespace=\"kube-system\",service=~\"NAMESPACE-AGENT(-door)?-http@kubernetes\"}",
            "counter of an agent's requests; NAMESPACE and AGENT are replaced"));
  }
}
