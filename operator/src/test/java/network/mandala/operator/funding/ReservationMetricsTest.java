package network.mandala.operator.funding;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReservationMetricsTest {
  @Test
  void onlyPodsThatHoldRoomOnANodeReserve() {
    var pods =
        List.of(
            pod("runs", "Running", "n"),
            pod("runs", "Running", "n"),
            pod("pulls", "Pending", "n"),
            pod("waits", "Pending", null),
            pod("over", "Succeeded", "n"));
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    registry.getPrometheusRegistry().register(new ReservationMetrics(pods::stream));

    assertThat(registry.scrape().lines().filter(line -> !line.startsWith("#")))
        .containsExactlyInAnyOrder(
            "mandala_cpu_requested_millicores{namespace=\"ns\",pod=\"runs\"} 1250.0",
            "mandala_cpu_requested_millicores{namespace=\"ns\",pod=\"pulls\"} 1250.0",
            "mandala_memory_requested_bytes{namespace=\"ns\",pod=\"runs\"} 1048576.0",
            "mandala_memory_requested_bytes{namespace=\"ns\",pod=\"pulls\"} 1048576.0");
  }

  private static Pod pod(String name, String phase, String node) {
    return Serialization.unmarshal(
        """
        metadata: {name: %s, namespace: ns}
        spec:
          nodeName: %s
          containers:
            - resources: {requests: {cpu: 250m, memory: 1Mi}}
            - resources: {requests: {cpu: "1"}}
            - name: without-requests
        status: {phase: %s}
        """
            .formatted(name, node, phase),
        Pod.class);
  }
}
