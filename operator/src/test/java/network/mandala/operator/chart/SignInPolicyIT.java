package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import network.mandala.crds.testing.ApiServer;
import network.mandala.kubernetes.FieldManager;
import network.mandala.tenant.service.NamespaceProof;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Who a sign-in with a kubeconfig is taken for, with the chart's policy and role. */
class SignInPolicyIT {
  @RegisterExtension static final ApiServer API = ApiServer.alone();

  private static final String NAMESPACE = "mandala-project-demo";
  private static final String REFUSAL = "must name its own Kubernetes user, ada";
  private static KubernetesClient ada;

  @BeforeAll
  static void install() throws IOException, InterruptedException {
    var chart = Helm.objects("--values", Helm.LOCAL);
    Map.of(
            "ValidatingAdmissionPolicy", "mandala-sign-in",
            "ValidatingAdmissionPolicyBinding", "mandala-sign-in",
            "ClusterRole", "mandala-tenant-edit")
        .forEach(
            (kind, name) ->
                API.client().resource(Helm.named(chart, kind, name).toString()).create());
    API.client()
        .resourceList(
            """
            apiVersion: v1
            kind: Namespace
            metadata: {name: mandala-project-demo, labels: {mandala.network/project: demo}}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: ada, namespace: mandala-project-demo}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: mandala-tenant-edit}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ada}]
            """)
        .items()
        .forEach(object -> API.client().resource(object).create());
    ada =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(API.client().getConfiguration())
                    .withImpersonateUsername("ada")
                    .build())
            .build();
    // The server learns of a policy a moment late.
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> naming("mandala-sign-in-0", "bob").dryRun().create())
                    .hasMessageContaining(REFUSAL));
  }

  @AfterAll
  static void stop() {
    ada.close();
  }

  @Test
  void aSignInIsOfTheUserThatTheClusterKnowsWhateverTheKubeconfigCallsIt() {
    try (var proof = NamespaceProof.create(ada, "demo", "bob")) {
      assertThat(proof.verify(Instant.now())).contains("ada");
    }
  }

  @Test
  void aSignInCannotBeGivenToAnotherUserLater() {
    try (var proof = NamespaceProof.create(ada, "demo", "ada")) {
      assertThatThrownBy(() -> change(Map.of("verifiedUser", "bob"))).hasMessageContaining(REFUSAL);
      assertThat(proof.verify(Instant.now())).contains("ada");
    }
  }

  @Test
  void anOlderCommandLineSignsInUnderANameThatShowsItIsUnverified() {
    try (var proof = NamespaceProof.create(ada, "demo", "bob")) {
      var name = stored().getMetadata().getName();
      ada.resource(stored()).delete();
      ada.resource(configMap(name).addToData("user", "bob").build()).create();

      assertThat(proof.verify(Instant.now())).contains("unverified:bob");
    }
  }

  @Test
  void otherConfigMapsMayHoldAnything() {
    assertThat(naming("settings", "bob").create().getData()).containsValue("bob");
  }

  private static void change(Map<String, String> data) {
    FieldManager.CLI.merge(ada.resource(stored()), Map.of("data", data));
  }

  private static ConfigMap stored() {
    return ada.configMaps()
        .inNamespace(NAMESPACE)
        .withLabel("mandala.network/sign-in")
        .list()
        .getItems()
        .getFirst();
  }

  private static Resource<ConfigMap> naming(String name, String user) {
    return ada.resource(configMap(name).addToData("verifiedUser", user).build());
  }

  private static ConfigMapBuilder configMap(String name) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(NAMESPACE)
        .endMetadata();
  }
}
