package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values that fit the chart to a provider's infrastructure. */
class ProviderValuesIT {

  private static final String ISSUER = "cert-manager.io/cluster-issuer";
  private static final String INGRESS =
      "ingress.className=shared,ingress.annotations.size=1m,ingress.annotations.cert-manager\\.io/cluster-issuer=ca";

  @Test
  void ingressesInheritWhatTheyDoNotSet() throws Exception {
    var objects =
        render(
            INGRESS,
            "ingress.inherit=true",
            "bridge.ingress.className=own,bridge.ingress.annotations.size=9m",
            "edge.ingress.tlsSecretName=bought");

    assertThat(Helm.ofKind(objects, "Ingress"))
        .extracting(ProviderValuesIT::describe)
        .containsExactlyInAnyOrder(
            "mandala-registry shared 1m ca",
            "mandala-gateway shared 1m ca",
            "mandala-bridge own 9m ca",
            "mandala-console own 9m ca",
            "mandala-edge shared 1m");
  }

  @Test
  void inheritanceIsOffByDefault() throws Exception {
    assertThat(Helm.ofKind(render(INGRESS), "Ingress"))
        .extracting(ProviderValuesIT::describe)
        .containsExactlyInAnyOrder(
            "mandala-registry",
            "mandala-gateway",
            "mandala-bridge",
            "mandala-console",
            "mandala-edge shared");
  }

  @Test
  void aPrefixAndAMirrorReplaceEveryPublicRegistry() throws Exception {
    var text =
        render(
                "images.prefix=r.example/own/,images.tag=v7,images.mirror=m.example",
                "images.bridge=b.example/bridge:1,images.redis=b.example/redis:8")
            .toString();

    assertThat(text)
        .contains(
            "r.example/own/operator:v7",
            "r.example/own/builder:v7",
            "b.example/bridge:1",
            "m.example/docker.io/library/golang:")
        .doesNotContain("m.example/b.example")
        .doesNotContainPattern("(?<!m.example/)(docker|quay|ghcr)[.]io/");
  }

  @ParameterizedTest
  @CsvSource({
    "3.0.0, true",
    "3.1.1, true",
    "3.1.1@sha256:0, true",
    "3.1.2, false",
    "3.1.10, false"
  })
  void aRegistryThatLeavesNamesOutOfItsListsIsRefusedOnS3(String tag, boolean isRefused)
      throws Exception {
    var image = "--set=domain=a.example,images.registry=r.example:5000/registry:" + tag;

    var onS3 = Helm.template(image, "--set=registry.storage.driver.s3.bucket=b");

    assertThat(onS3.code() != 0).isEqualTo(isRefused);
    assertThat(onS3.output().contains("use 3.1.2 or later")).isEqualTo(isRefused);
  }

  @Test
  void theRegistryUsesABucketInsteadOfAVolume() throws Exception {
    var objects =
        render(
            "registry.storage.driver.s3.bucket=b,registry.storage.credentialsSecret=login",
            "serviceAccountAnnotations.registry.role=r,serviceAccountAnnotations.operator.role=o");
    var pod = Helm.named(objects, "Deployment", "mandala-registry").at("/spec/template/spec");
    var config =
        Helm.yaml(
            Helm.named(objects, "ConfigMap", "mandala-registry").at("/data/config.yml").asText());

    assertThat(config.path("storage"))
        .isEqualTo(
            Helm.yaml("{s3: {bucket: b}, redirect: {disable: true}, delete: {enabled: true}}"));
    assertThat(pod.findValues("persistentVolumeClaim")).isEmpty();
    assertThat(pod.at("/containers/0/envFrom/0/secretRef/name").asText()).isEqualTo("login");
    assertThat(
            Helm.named(objects, "ServiceAccount", pod.path("serviceAccountName").asText())
                .findValuesAsText("role"))
        .containsExactly("r");
    assertThat(Helm.named(objects, "ServiceAccount", "mandala-operator").findValuesAsText("role"))
        .containsExactly("o");
    assertThat(Helm.named(objects, "NetworkPolicy", "mandala-registry").toString())
        .doesNotContain("Egress");
  }

  @Test
  void everyClientOfTheLedgerGetsItsCa() throws Exception {
    var values =
        "billing.prometheus.url=http://p.example,ledger.database.existingSecret=db,ledger.database.caSecret=db-ca,ledger.database.url=jdbc:mysql://db.example/l";

    assertThat(render(values + "?sslMode=VERIFY_CA"))
        .filteredOn(object -> object.toString().contains("db-ca"))
        .extracting(object -> object.at("/metadata/name").asText())
        .containsExactlyInAnyOrder(
            "mandala-ledger",
            "mandala-operator",
            "mandala-billing",
            "mandala-bridge",
            "mandala-gateway");
    assertThatThrownBy(() -> render(values)).hasMessageContaining("caSecret: has no effect");
  }

  private static String describe(JsonNode ingress) {
    var annotations = ingress.at("/metadata/annotations");
    return String.join(
            " ",
            ingress.at("/metadata/name").asText(),
            ingress.at("/spec/ingressClassName").asText(),
            annotations.path("size").asText(),
            annotations.path(ISSUER).asText())
        .strip();
  }

  private static List<JsonNode> render(String... values) throws Exception {
    return Helm.objects(
        "--set",
        "domain=a.example,gateway.enabled=true,crds.install=false," + String.join(",", values));
  }
}
