package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart as Argo CD uses it: rendered without cluster access, then applied. */
class OfflineRenderingIT {

  @RegisterExtension static final ApiServer API = ApiServer.shared();

  private static final String NAMESPACE = "offline-rendering";
  private static final String VALUES =
      "domain=a.example,gateway.enabled=true,network.enabled=true,crds.install=false";

  private static List<JsonNode> first;
  private static List<JsonNode> second;

  @BeforeAll
  static void install() throws Exception {
    first = Helm.objects("--namespace", NAMESPACE, "--set", VALUES);
    second = Helm.objects("--namespace", NAMESPACE, "--set", VALUES);
    API.client().resource(TestResources.namespace(NAMESPACE)).serverSideApply();
    resource(Helm.named(first, "ValidatingAdmissionPolicy", "mandala-keys")).serverSideApply();
    resource(Helm.named(first, "ValidatingAdmissionPolicyBinding", "mandala-keys"))
        .serverSideApply();
    Helm.ofKind(first, "Secret").forEach(secret -> resource(secret).serverSideApply());
    var replacement = resource(Helm.named(second, "Secret", "mandala-node-key"));
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> replacement.dryRun().serverSideApply())
                    .hasMessageContaining("mandala-keys"));
  }

  @ParameterizedTest
  @CsvSource({
    "mandala-node-key, ledger.nodeKey",
    "mandala-ledger, ledger.database",
    "mandala-registry-token, registry.token",
    "mandala-registry, registry.uploadKey",
    "mandala-bridge-session, bridge.session",
    "mandala-access, bridge.access",
    "mandala-gateway-key, gateway.node",
    "mandala-network-key, network.key",
    "mandala-receipt-key, jobs.receiptKey"
  })
  void aKeyIsReplacedOnlyAfterItsSecretIsDeleted(String name, String value) {
    var replacement = resource(Helm.named(second, "Secret", name));

    assertThatThrownBy(replacement::serverSideApply)
        .hasMessageContainingAll("Secret " + name, "set " + value + ".existingSecret");

    replacement.delete();
    assertThat(replacement.serverSideApply()).isNotNull();
  }

  @Test
  void aKeyCanBeEditedByHand() {
    var secret = API.client().secrets().inNamespace(NAMESPACE).withName("mandala-bridge-session");
    var edited = new SecretBuilder(secret.get()).addToData("keys", "bmV3").build();

    assertThat(API.client().resource(edited).dryRun().update().getData())
        .containsEntry("keys", "bmV3");
  }

  @Test
  void aToolThatKeepsTheKeysCanApplyTheRest() {
    var secret = API.client().secrets().inNamespace(NAMESPACE).withName("mandala-ledger");
    var edited =
        new SecretBuilder(secret.get())
            .addToData("url", "bmV3")
            .editMetadata()
            .addToAnnotations("mandala.network/offline-rendering", "third")
            .endMetadata()
            .build();

    assertThat(API.client().resource(edited).dryRun().update().getData())
        .containsEntry("url", "bmV3");
  }

  @Test
  void renderingsAreEqualOnceEveryNamedValueIsSet() throws Exception {
    var values = new ArrayList<>(List.of(VALUES));
    var names = new ArrayList<String>();
    for (var secret : Helm.ofKind(first, "Secret")) {
      names.add("own-" + names.size());
      values.add(
          secret.at("/metadata/annotations/mandala.network~1override-value").asText()
              + "="
              + names.getLast());
    }

    var objects = Helm.objects("--set", String.join(",", values));

    assertThat(objects).isEqualTo(Helm.objects("--set", String.join(",", values)));
    assertThat(Helm.ofKind(objects, "Deployment").toString()).contains(names);
  }

  private static Resource<HasMetadata> resource(JsonNode object) {
    return API.client().resource(object.toString()).inNamespace(NAMESPACE);
  }
}
