package network.mandala.bridge.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentViewTest {
  @ParameterizedTest
  @CsvSource({
    "2026-03-01T00:00:00Z, own 2026-01-01T00:00:00Z,   2026-01-01T00:00:00Z",
    "2026-03-01T00:00:00Z, own 2026-01-01T00:00:00.5Z, 2026-01-01T00:00:00Z",
    "2026-03-01T00:00:00Z, ,                           2026-03-01T00:00:00Z",
    ",,"
  })
  void aRestoreDoesNotChangeWhenItWasCreated(String timestamp, String first, String shown) {
    var agent = new Agent();
    agent.setSpec(Json.PLAIN.convertValue(Map.of(), AgentSpec.class));
    agent.setMetadata(
        new ObjectMetaBuilder()
            .withUid("own")
            .withGeneration(1L)
            .withCreationTimestamp(timestamp)
            .addToAnnotations(ResourceAnnotations.FIRST_CREATED, first)
            .build());

    assertThat(AgentView.of(agent).createdAt()).isEqualTo(shown);
  }
}
