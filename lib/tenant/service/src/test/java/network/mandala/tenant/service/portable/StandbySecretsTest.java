package network.mandala.tenant.service.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedSecrets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbySecretsTest {
  private static final ArchivedAgent SHOP =
      archived("shop", "${{shop.OWN}}")
          .with(new ArchivedSecrets(null, Map.of("SEAL", "sealed", "OWN", "own"), null, null));
  private static final List<ArchivedAgent> APPLICATION =
      List.of(SHOP, archived("shop-worker", "${{ shop.SEAL }} ${{other.OWN}}"));

  @Test
  void onlyASecretThatAnotherServiceRefersToStaysGenerated() {
    var secrets = new StandbySecrets(List.of(present("shop", "")), APPLICATION);

    assertThat(secrets.apply(SHOP).secrets().generated()).isEqualTo(Map.of("SEAL", "sealed"));
    assertThat(secrets.apply(SHOP).secrets().given()).isEqualTo(Map.of("OWN", "own"));
    assertThatCode(() -> secrets.requireSame(SHOP, Map.of("SEAL", "sealed", "OWN", "another")))
        .doesNotThrowAnyException();
  }

  @Test
  void aReferenceOfAnotherApplicationCountsToo() {
    var project = List.of(present("shop", ""), present("report", "env: {A: '${{shop.OWN}}'}"));

    assertThat(new StandbySecrets(project, List.of(SHOP)).sharedBy(SHOP)).containsOnlyKeys("OWN");
  }

  @Test
  void aSecretThatTheStandbyHadAsAGivenOneIsSharedAgainOnTheWayBack() {
    var back =
        archived("shop", "").with(new ArchivedSecrets(Map.of("OWN", "own"), null, null, null));
    ((ObjectNode) back.spec()).putArray("generatedSecrets").add("OWN");
    var project =
        List.of(
            present("shop", "generatedSecrets: [OWN]"),
            present("report", "env: {A: '${{shop.OWN}}'}"));

    var secrets = new StandbySecrets(project, List.of(back)).apply(back).secrets();

    assertThat(secrets.generated()).isEqualTo(Map.of("OWN", "own"));
    assertThat(secrets.given()).isEmpty();
  }

  @Test
  void aNewAgentKeepsAllGeneratedSecrets() {
    var secrets = new StandbySecrets(List.of(), APPLICATION);

    assertThat(secrets.apply(SHOP)).isEqualTo(SHOP);
    assertThat(secrets.sharedBy(SHOP)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', another", "'secretEnv: {SEAL: {name: a, key: b}}', sealed"})
  void aStandbyWithItsOwnValueOfASharedSecretIsRefused(String spec, String value) {
    var secrets = new StandbySecrets(List.of(present("shop", spec)), APPLICATION);

    assertThatThrownBy(() -> secrets.requireSame(SHOP, Map.of("SEAL", value)))
        .hasMessageContainingAll("agent shop", "generated secret SEAL", "--name")
        .hasMessageNotContaining("sealed");
  }

  private static ArchivedAgent archived(String name, String variable) {
    var spec = Json.object();
    spec.putObject("env").put("A", variable);
    return new ArchivedAgent(name, spec, null, null, false, null, null, null);
  }

  private static Agent present(String name, String spec) {
    return Serialization.unmarshal(
        "---\n{metadata: {name: %s}, spec: {source: {image: a}, %s}}".formatted(name, spec),
        Agent.class);
  }
}
