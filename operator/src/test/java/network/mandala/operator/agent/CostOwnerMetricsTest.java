package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CostOwnerMetricsTest {
  @ParameterizedTest
  @CsvSource({
    "shop, agent, program",
    "shop, one-off, program",
    "shop, build, builds",
    "shop, database, databases",
    "shop, database-job, databases",
    "'', runner, program",
    "'', program, jobs",
    "'', spore, program"
  })
  void aPodIsListedOnceWithItsAgentAndPart(String agent, String component, String part) {
    var pod = new PodBuilder().withMetadata(metadata("p", agent, component)).build();

    assertThat(scrape(new CostOwnerMetrics(Stream::empty, () -> Stream.of(pod, pod))))
        .containsExactly(series(agent, part, "pod", "p"));
  }

  @ParameterizedTest
  @CsvSource({"shop-data, disks", "shop-mysql-backups, backups", "shop-mysql-backups.2, backups"})
  void backupsAreToldFromOtherDisks(String name, String part) {
    var claim =
        new PersistentVolumeClaimBuilder().withMetadata(metadata(name, "shop", "database")).build();

    assertThat(scrape(new CostOwnerMetrics(() -> Stream.of(claim), Stream::empty)))
        .containsExactly(series("shop", part, "claim", name));
  }

  private static ObjectMeta metadata(String name, String agent, String component) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace("ns")
        .addToLabels(LabelKeys.COMPONENT, component)
        .addToLabels(agent.isEmpty() ? Map.of() : Map.of(LabelKeys.AGENT, agent))
        .build();
  }

  private static String series(String agent, String part, String kind, String name) {
    return "mandala_cost_owner{cost_agent='%s',cost_part='%s',namespace='ns',object_kind='%s',object_name='%s'} 1.0"
        .formatted(agent, part, kind, name)
        .replace('\'', '"');
  }

  private static Stream<String> scrape(CostOwnerMetrics metrics) {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    registry.getPrometheusRegistry().register(metrics);
    return registry.scrape().lines().filter(line -> !line.startsWith("#"));
  }
}
