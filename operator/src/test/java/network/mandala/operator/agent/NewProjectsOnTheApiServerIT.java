package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.WorkloadKind;
import network.mandala.operator.testing.TestInstallation;
import network.mandala.operator.testing.TestKeys;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.TestRegistry;
import network.mandala.operator.testing.Writes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The first deposit and the nodes of a project, with a real API server and ledger. */
class NewProjectsOnTheApiServerIT {
  @RegisterExtension static final ApiServer API = ApiServer.aloneWithControllers();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.alone();

  private static final Duration SOON = Duration.ofMinutes(1);

  @TempDir private static Path folder;
  private static TestRegistry registry;
  private static TestOperator operator;

  @BeforeAll
  static void start() throws IOException {
    MYSQL.ledger(); // Migrates now, so that no wait of the first test includes the migrations.
    var secret = TestInstallation.ledgerSecret(folder, MYSQL.settings());
    TestKeys.write(folder);
    registry = TestRegistry.start(folder, TestRegistry.lastingPort());
    API.client().resource(TestResources.namespace("mandala-system")).serverSideApply();
    var settings =
        registry.operatorSettings(
            Map.of(
                "MANDALA_CONFIG_LEDGER_FOLDER",
                secret.toString(),
                "MANDALA_CONFIG_FUNDING_POLL_INTERVAL",
                "200ms",
                "MANDALA_CONFIG_FUNDING_WELCOME_SATOSHIS",
                "5000",
                "MANDALA_CONFIG_NETWORK_MAIL",
                "closed"));
    operator = TestOperator.start(API, folder, new HashMap<>(settings), Writes.unlimited());
  }

  @AfterAll
  static void stop() {
    operator.close();
    registry.close();
  }

  @Test
  void aProjectGetsNoWelcomeAndNoNamespaceBeforeItsDepositAndNeverWaitsAgain() {
    create("stranger");
    awaitBalance("stranger", 0);
    move("stranger", 899);
    awaitBalance("stranger", 899);

    assertThat(ready("stranger").getMessage()).contains("reaches 900 satoshis; it has 899");
    assertThat(namespace("stranger")).isNull();

    move("stranger", 1);
    awaitReason("stranger", "Ready");
    move("stranger", -800);
    awaitBalance("stranger", 100);

    assertThat(ready("stranger").getReason()).isEqualTo("Ready");
    assertThat(namespace("stranger")).isNotNull();
    delete("stranger");
  }

  @Test
  void anEarlyNamespaceRunsNothingAndARefusalDoesNotLiftTheDeposit() {
    create("early");
    awaitBalance("early", 0);

    patch("early", Map.of("bridge", Map.of("earlyNamespace", true)));
    await().atMost(SOON).until(() -> project("early").getStatus().namespace() != null);
    assertThat(namespace("early")).isNotNull();
    assertThat(ProjectGate.of(WorkloadKind.AGENT, "", project("early")))
        .isInstanceOf(ProjectGate.Closed.class);

    patch("early", Map.of("isolation", Map.of("runtimeClassName", "missing")));
    awaitReason("early", "RuntimeClassMissing");
    patch("early", Map.of("isolation", Collections.singletonMap("runtimeClassName", null)));
    awaitReason("early", "AwaitingDeposit");
    delete("early");
  }

  @Test
  void anUnpaidProjectCanBeDeleted() {
    create("left");
    awaitBalance("left", 0);
    var id = project("left").getStatus().projectId();

    delete("left");

    await().atMost(SOON).until(() -> project("left") == null);
    assertThat(MYSQL.ledger().projects().open()).noneMatch(it -> it.projectId().equals(id));
  }

  @Test
  void runningPodsMoveToTheProjectsNodes() {
    var tenant = Tenant.withProject(API.client(), "placed");
    tenant.run("hello", "{source: {image: a}, frontend: {image: site}}");

    patch("placed", Map.of("isolation", Map.of("nodeSelector", Map.of("pool", "tenants"))));

    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(
                        API.client()
                            .apps()
                            .deployments()
                            .inNamespace(tenant.namespace())
                            .list()
                            .getItems())
                    .hasSize(2)
                    .allSatisfy(
                        it ->
                            assertThat(it.getSpec().getTemplate().getSpec().getNodeSelector())
                                .containsEntry("pool", "tenants")));
    tenant.leave();
  }

  private static void create(String name) {
    var project = new Project();
    project.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .addToAnnotations(ResourceAnnotations.FIRST_DEPOSIT_SATOSHIS, "900")
            .build());
    project.setSpec(ProjectSpec.standard());
    API.client().resource(project).create();
  }

  private static void patch(String name, Map<String, Object> spec) {
    FieldManager.CLI.merge(
        API.client().resources(Project.class).withName(name), Map.of("spec", spec));
  }

  private static void delete(String name) {
    API.client().resources(Project.class).withName(name).delete();
  }

  private static void move(String name, long satoshis) {
    MYSQL
        .ledger()
        .journal()
        .adjust(
            project(name).getStatus().projectId(),
            Satoshis.of(satoshis),
            UUID.randomUUID().toString(),
            "test",
            "test");
  }

  private static void awaitBalance(String name, long satoshis) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(
                        Optional.ofNullable(project(name).getStatus())
                            .map(status -> status.balance())
                            .map(balance -> balance.satoshis()))
                    .contains(satoshis));
  }

  private static void awaitReason(String name, String reason) {
    await().atMost(SOON).untilAsserted(() -> assertThat(ready(name).getReason()).isEqualTo(reason));
  }

  private static Condition ready(String name) {
    return StatusConditions.find(project(name).getStatus().conditions(), "Ready").orElseThrow();
  }

  private static Namespace namespace(String name) {
    return API.client().namespaces().withName(Namespaces.ofProject(name)).get();
  }

  private static Project project(String name) {
    return API.client().resources(Project.class).withName(name).get();
  }
}
