package network.mandala.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.spore.Spore;
import org.junit.jupiter.api.Test;

class ForkLabelTest {
  private static final Map<String, String> FORK = Map.of(LabelKeys.FORK, "true");

  @Test
  void theDeploymentOfAForkIsReplacedOnlyUntilItHasTheLabel() {
    var fork = labeled(new Agent(), FORK);
    var child = deployment();
    assertThat(ForkLabel.needsReplacement(fork, child)).isTrue();

    ForkLabel.inherit(fork, child);

    assertThat(ForkLabel.needsReplacement(fork, child)).isFalse();
  }

  @Test
  void otherAgentsAndOtherKindsKeepTheirPods() {
    for (var owner :
        List.of(
            labeled(new Agent(), Map.of()),
            labeled(new Spore(), FORK),
            labeled(new Runner(), FORK),
            labeled(new InferenceJob(), FORK))) {
      var child = deployment();

      ForkLabel.inherit(owner, child);

      assertThat(child).isEqualTo(deployment());
      assertThat(ForkLabel.needsReplacement(owner, child)).isFalse();
    }
  }

  private static HasMetadata labeled(HasMetadata owner, Map<String, String> labels) {
    owner.setMetadata(new ObjectMetaBuilder().withLabels(labels).build());
    return owner;
  }

  private static Deployment deployment() {
    return Serialization.unmarshal(
        "apiVersion: apps/v1\nkind: Deployment\nspec: {template: {metadata: {labels: {a: b}}}}",
        Deployment.class);
  }
}
