package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import org.junit.jupiter.api.Test;

/** The bridge's port for the access proxy, and the secret that they share. */
class AccessValuesIT {
  @Test
  void onlyTheActivatorReachesThePort() throws Exception {
    var objects = Helm.objects("--set", "domain=a.example");

    var rules = Helm.named(objects, "NetworkPolicy", "mandala-bridge").at("/spec/ingress");
    assertThat(rules)
        .filteredOn(rule -> rule.findValuesAsText("port").contains("access"))
        .singleElement()
        .satisfies(
            rule -> {
              assertThat(rule.get("from")).hasSize(1);
              assertThat(rule.findValuesAsText("app.kubernetes.io/component"))
                  .containsExactly("activator");
            });
    assertThat(Helm.named(objects, "Service", "mandala-bridge").findValuesAsText("targetPort"))
        .containsExactly("http");
    assertThat(Helm.ofKind(objects, "Ingress").toString()).doesNotContain("mandala-bridge-access");
    var token = Helm.named(objects, "Secret", "mandala-access").at("/data/token").asText();
    assertThat(Base64.getDecoder().decode(token)).hasSize(64);
  }

  @Test
  void bothProcessesMountTheProvidersOwnSecret() throws Exception {
    var objects = Helm.objects("--set", "domain=a.example,bridge.access.existingSecret=own");

    for (var name : new String[] {"mandala-bridge", "mandala-activator"}) {
      assertThat(Helm.named(objects, "Deployment", name).findValuesAsText("secretName"))
          .as(name)
          .contains("own")
          .doesNotContain("mandala-access");
    }
    assertThat(Helm.ofKind(objects, "Secret"))
        .noneMatch(secret -> secret.at("/metadata/name").asText().equals("mandala-access"));
  }
}
