package network.mandala.operator.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.ledger.apikey.AgentKey;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.act.ModelKeys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelKeysTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          models: {}                             | 7  | true
          # A Secret of an earlier release.
          models: {}                             | '' | false
          models: {}, env: {OPENAI_API_KEY: own} | 7  | false
          env: {A: b}                            | 7  | false
          """)
  void onlyPodsThatReadANewKeyAreReplaced(String spec, String keyId, boolean replaced) {
    var key =
        new SecretBuilder()
            .withNewMetadata()
            .withName("hello-models")
            .withAnnotations(
                keyId.isEmpty() ? Map.of() : Map.of("mandala.network/model-key", keyId))
            .endMetadata()
            .build();
    var marked = deployment(spec);

    ModelKeyActions.markPods(key, List.of(marked));

    assertThat(marked.equals(deployment(spec))).isEqualTo(!replaced);
  }

  @ParameterizedTest
  @CsvSource({
    "7, hello, 7, false",
    "7, hello, 8, true",
    "7, other, 7, true",
    "'', hello, 8, false"
  })
  void aSecretCountsAsRevokedUnlessItHoldsItsAgentsValidKey(
      String keyId, String agent, long validId, boolean revoked) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .addToLabels(LabelKeys.AGENT, "hello")
            .addToAnnotations("mandala.network/model-key", keyId)
            .endMetadata()
            .build();

    assertThat(ModelKeys.isRevoked(secret, Map.of(agent, new AgentKey(validId, Satoshis.ZERO))))
        .isEqualTo(revoked);
  }

  @ParameterizedTest
  @CsvSource({"50, 50,", "50, 5000, 5000", "50, 0, 0", "0, 0,", "'', 50,"})
  void aNotedBudgetFollowsARestoredLedger(String noted, long inLedger, String corrected) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .addToAnnotations("mandala.network/model-budget", noted)
            .endMetadata()
            .build();

    assertThat(ModelKeys.findOtherBudget(secret, new AgentKey(7, Satoshis.of(inLedger))))
        .isEqualTo(Optional.ofNullable(corrected));
  }

  private static Deployment deployment(String spec) {
    var agent = AnAgent.asking("{source: {image: a}, %s}".formatted(spec));
    return AgentChildren.deployment(agent.observed(), AnAgent.PROJECT, agent.target("a"));
  }
}
