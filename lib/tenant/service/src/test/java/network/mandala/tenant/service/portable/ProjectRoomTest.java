package network.mandala.tenant.service.portable;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.price.PriceList;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.Quota;
import network.mandala.tenant.api.archive.ArchivedAgent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent "other" has a pod with 1 CPU and 2 GiB, and 8 GiB of volumes. */
class ProjectRoomTest {
  private static final ProjectRoom ROOM =
      new ProjectRoom(
          "demo",
          150L,
          new PriceList(
              1, Instant.EPOCH, Map.of(MeterItem.of(Meter.GPU), new Millisatoshis(100_000))),
          new Quota("4", "8Gi", "20Gi", "2", 6),
          List.of(
              parse(
                  "{metadata: {labels: {%s: other}}, status: {phase: Running}, spec: {containers: [{resources: {requests: {cpu: 1, memory: 2Gi}}}]}}"
                      .formatted(LabelKeys.AGENT),
                  Pod.class)),
          List.of(
              new AgentClaim(
                  parse(
                      "{metadata: {labels: {%s: other}}, spec: {resources: {requests: {storage: 8Gi}}}}"
                          .formatted(LabelKeys.AGENT),
                      PersistentVolumeClaim.class))),
          List.of(16, 17));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "resources: {cpu: '2'}|needs 4 CPUs, and the quota of project demo leaves 3",
        "resources: {memory: 3584Mi}|needs 7 GiB of memory, and the quota of project demo leaves 6",
        "storage: {size: 4Gi}, databases: {redis: {size: 3Gi}}|needs 14 GiB of volumes",
        "scaling: {replicas: 3}|needs 6 pods, and the quota of project demo leaves 5",
        "resources: {gpu: 1}|has 150 satoshis, and the application's first hour there may cost 200"
      })
  void twoAgentsThatFitAloneAreRefusedTogether(String spec, String words) {
    ROOM.require(List.of(agent("shop", spec, 0)));

    assertThatThrownBy(
            () -> ROOM.require(List.of(agent("shop", spec, 0), agent("shop-worker", spec, 0))))
        .hasMessageContaining(words);
  }

  @Test
  void whatAnEarlierAttemptHasCreatedIsNotCountedTwice() {
    var whole = agent("other", "resources: {cpu: '4'}, storage: {size: 20Gi}", 0);

    assertThatCode(() -> ROOM.require(List.of(whole))).doesNotThrowAnyException();
  }

  @Test
  void postgresMustBeOfTheNamedVersionOrElseNotOlderThanTheData() {
    var any = "databases: {postgres: {}}";
    ROOM.require(List.of(agent("shop", any, 15)));

    assertThatThrownBy(() -> ROOM.require(List.of(agent("shop", any, 18))))
        .hasMessageContaining("needs PostgreSQL 18 or later, and this provider has [16, 17]");
    assertThatThrownBy(
            () -> ROOM.require(List.of(agent("shop", "databases: {postgres: {version: 15}}", 15))))
        .hasMessageContaining("needs PostgreSQL 15,");
  }

  private static ArchivedAgent agent(String name, String spec, int postgresVersion) {
    return new ArchivedAgent(
        name,
        parse("{" + spec + "}", JsonNode.class),
        null,
        Map.of(ObjectAnnotations.DATABASE_VERSION, String.valueOf(postgresVersion)),
        false,
        null,
        null,
        null);
  }

  private static <T> T parse(String yaml, Class<T> type) {
    return Serialization.unmarshal("---\n" + yaml, type);
  }
}
