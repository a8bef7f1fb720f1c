package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What a node drain meets in the chart. */
class DrainsIT {
  private static final String BUCKET = "domain=a.example,registry.storage.driver.s3.bucket=b,";

  @Test
  void onlySeveralPodsHaveABudgetAndUnreadyOnesDoNotBlockADrain() throws Exception {
    var objects =
        Helm.objects(
            "--set", BUCKET + "registry.replicas=2,gateway.enabled=true,activator.replicas=1");

    var budgets = Helm.ofKind(objects, "PodDisruptionBudget");
    assertThat(budgets)
        .map(budget -> budget.at("/metadata/name").asText())
        .containsExactlyInAnyOrder(
            "mandala-bridge", "mandala-gateway", "mandala-operator", "mandala-registry");
    for (var budget : budgets) {
      var pods = Helm.named(objects, "Deployment", budget.at("/metadata/name").asText());
      assertThat(budget.at("/spec/maxUnavailable").asInt()).isOne();
      assertThat(budget.at("/spec/unhealthyPodEvictionPolicy").asText()).isEqualTo("AlwaysAllow");
      assertThat(budget.at("/spec/selector"))
          .isEqualTo(pods.at("/spec/selector"))
          .isEqualTo(pods.at("/spec/template/spec/topologySpreadConstraints/0/labelSelector"));
    }
  }

  @Test
  void theRegistryTrustsTheProvidersRootsForItsBucket() throws Exception {
    var pod =
        Helm.named(
                Helm.objects("--set", BUCKET + "trust.existingConfigMap=roots"),
                "Deployment",
                "mandala-registry")
            .at("/spec/template/spec");

    assertThat(pod.at("/containers/0/env"))
        .contains(Helm.yaml("{name: SSL_CERT_DIR, value: /etc/mandala-trust}"));
    assertThat(pod.findValuesAsText("mountPath")).contains("/etc/mandala-trust");
    assertThat(pod.path("volumes")).contains(Helm.yaml("{name: trust, configMap: {name: roots}}"));
  }

  @Test
  void severalRegistriesCannotShareAVolume() throws Exception {
    var outcome = Helm.template("--set", "domain=a.example,registry.replicas=2");

    assertThat(outcome.code()).isNotZero();
    assertThat(outcome.output()).contains("several replicas need object storage");
  }
}
