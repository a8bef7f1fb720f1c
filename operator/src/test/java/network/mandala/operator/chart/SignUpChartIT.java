package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.testing.ApiServer;
import network.mandala.kubernetes.FieldManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart's template for tenants' projects and its mail ports, on a real API server. */
class SignUpChartIT {
  @RegisterExtension static final ApiServer API = ApiServer.aloneWithControllers();

  private static final String TEMPLATE =
      "quota: {cpu: '0.5', memory: 1Gi, pods: 5}, funding: {reclaimAfter: 30d}, isolation: {runtimeClassName: gvisor, nodeSelector: {pool: tenants}}";

  private static KubernetesClient bridge;
  private static String mailWhenNew;

  @BeforeAll
  static void install() throws Exception {
    upgrade("");
    mailWhenNew = mail();
    var config =
        new ConfigBuilder(API.client().getConfiguration())
            .withImpersonateUsername("system:serviceaccount:mandala-system:mandala-bridge")
            .build();
    bridge = new KubernetesClientBuilder().withConfig(config).build();
    // The server learns of policies a moment after they were written.
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> create("quota: {cpu: '99'}"))
                    .hasMessageContaining("only the provider"));
  }

  @AfterAll
  static void closeClient() {
    bridge.close();
  }

  @Test
  void theBridgeCreatesWhatTheTemplateSays() {
    assertThat(create(TEMPLATE)).containsKey("isolation");
  }

  @ParameterizedTest
  @CsvSource({
    "1Gi, 8Gi",
    "gvisor, runc",
    "'runtimeClassName: gvisor,', ''",
    "tenants, system",
    "', nodeSelector: {pool: tenants}', ''",
    "'reclaimAfter: 30d', ''",
    "'gvisor,', 'gvisor, mail: open,'"
  })
  void theBridgeCreatesNothingElse(String part, String instead) {
    assertThatThrownBy(() -> create(TEMPLATE.replace(part, instead)))
        .hasMessageContaining("only the provider");
  }

  @Test
  void theBridgeNeitherLowersADepositNorOpensMail() {
    var project = new Project();
    project.setMetadata(
        new ObjectMetaBuilder()
            .withName("unpaid")
            .addToAnnotations(ResourceAnnotations.FIRST_DEPOSIT_SATOSHIS, "900")
            .build());
    project.setSpec(ProjectSpec.standard());
    API.client().resource(project).create();
    var unpaid = bridge.resources(Project.class).withName("unpaid");

    FieldManager.BRIDGE.merge(
        unpaid, Map.of("spec", Map.of("bridge", Map.of("earlyNamespace", true))));

    assertThatThrownBy(
            () ->
                FieldManager.BRIDGE.merge(
                    unpaid,
                    Map.of(
                        "metadata",
                        Map.of(
                            "annotations",
                            Map.of(ResourceAnnotations.FIRST_DEPOSIT_SATOSHIS, "1")))))
        .hasMessageContaining("only the provider");
    assertThatThrownBy(
            () ->
                FieldManager.BRIDGE.merge(
                    unpaid, Map.of("spec", Map.of("isolation", Map.of("mail", "open")))))
        .hasMessageContaining("only the provider");
  }

  @Test
  void mailIsClosedWhenNewAndAnUpgradeKeepsWhatItHad() throws Exception {
    assertThat(mailWhenNew).isEqualTo("closed");
    upgrade("");
    assertThat(mail()).isEqualTo("closed");

    // As a version without the setting left it.
    FieldManager.CLI.merge(
        operatorConfig(), Map.of("data", Map.of("config.yaml", "network: {deniedCidrs: []}")));
    upgrade("");
    assertThat(mail()).isEqualTo("open");

    upgrade(",network.mail=closed");
    assertThat(mail()).isEqualTo("closed");
  }

  private static String mail() throws IOException {
    return Helm.yaml(operatorConfig().require().getData().get("config.yaml"))
        .at("/network/mail")
        .asText();
  }

  private static Resource<ConfigMap> operatorConfig() {
    return API.client().configMaps().inNamespace("mandala-system").withName("mandala-operator");
  }

  private static Map<String, Object> create(String spec) {
    Map<String, Object> fields =
        Serialization.unmarshal("---\n{" + spec + "}", new TypeReference<>() {});
    return FieldManager.CLI.dryRun(bridge, Project.class, null, "new", fields);
  }

  private static void upgrade(String more) throws Exception {
    var template =
        "bridge.project.template={\"quota\": {\"cpu\": 0.5, \"memory\": \"1Gi\", \"pods\": 5}, \"reclaimAfter\": \"30d\", \"runtimeClassName\": \"gvisor\", \"nodeSelector\": {\"pool\": \"tenants\"}}";
    var outcome =
        Helm.run(
            List.of(
                "upgrade",
                "--install",
                "mandala",
                Helm.CHART.toString(),
                "--kubeconfig=" + API.kubeconfig(),
                "--namespace=mandala-system",
                "--create-namespace",
                "--take-ownership",
                "--no-hooks",
                "--values=" + Helm.LOCAL,
                "--set-json=" + template,
                "--set=webhook.enabled=false,token.clusterIP=,registry.clusterIP=,bridge.service.clusterIP="
                    + more));
    assertThat(outcome.code()).as(outcome.output()).isZero();
  }
}
