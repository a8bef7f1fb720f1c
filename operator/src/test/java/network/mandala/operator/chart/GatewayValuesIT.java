package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.mandala.operator.config.GatewayRef;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;

/** The chart with {@code ingress.gateway}. */
class GatewayValuesIT {

  private static final String ALL_HOSTS =
      "domain=a.example,crds.install=false,gateway.enabled=true,"
          + "tls.wildcard.secretName=agents,tls.wildcard.hosts={*.demo.a.example}";

  @Test
  void everyHostAttachesToTheListenersAndNoIngressIsLeft() throws Exception {
    var objects =
        Helm.objects(
            "--set",
            ALL_HOSTS,
            "--set",
            "ingress.namespace=edge,ingress.gateway.name=public,ingress.gateway.listeners={tls}");

    var parents = Helm.yaml("[{name: public, namespace: edge, sectionName: tls}]");
    assertThat(Helm.ofKind(objects, "Ingress")).isEmpty();
    assertThat(Helm.ofKind(objects, "HTTPRoute"))
        .hasSize(5)
        .allSatisfy(route -> assertThat(route.at("/spec/parentRefs")).isEqualTo(parents));
    assertThat(Helm.named(objects, "ReferenceGrant", "mandala-wildcard").at("/spec/to"))
        .isEqualTo(Helm.yaml("[{group: '', kind: Secret, name: agents}]"));
    var file = Helm.named(objects, "ConfigMap", "mandala-operator").at("/data/config.yaml");
    assertThat(OperatorConfig.read(new ConfigReader(file.asText(), Map.of())).ingress().gateway())
        .isEqualTo(new GatewayRef("public", "edge", List.of("tls")));
  }

  @Test
  void withoutItNothingNeedsTheGatewayApi() throws Exception {
    assertThat(Helm.objects("--set", ALL_HOSTS))
        .noneMatch(object -> object.path("apiVersion").asText().startsWith("gateway."));
  }

  @Test
  void theOperatorsCertificatesAreRefused() throws Exception {
    var outcome =
        Helm.template(
            "--set", "domain=a.example,ingress.gateway.name=public,tls.acme.enabled=true");

    assertThat(outcome.code()).isNotZero();
    assertThat(outcome.output()).contains("tls.acme.enabled: an HTTPRoute cannot carry");
  }
}
