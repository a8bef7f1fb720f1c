package network.mandala.operator.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.GitStatus;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.project.Quota;
import network.mandala.crds.testing.ApiServer;
import network.mandala.operator.testing.AgentControllers;
import network.mandala.registry.LocalRegistry;
import network.mandala.registry.artifact.PlanStore;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Plans of repositories in a real registry. */
class StoredPlanOnTheApiServerIT {
  private static final String SOURCE = "source: {git: {url: 'https://git.test/a'}}";
  private static final Map<String, String> SETTINGS = new HashMap<>();

  @Order(1)
  @RegisterExtension
  static final ApiServer API = ApiServer.sharedWithControllers();

  @Order(2)
  @RegisterExtension
  static final LocalRegistry REGISTRY = LocalRegistry.open();

  @Order(3)
  @RegisterExtension
  static final BeforeAllCallback HOST =
      _ -> SETTINGS.put("MANDALA_CONFIG_REGISTRY_HOST", REGISTRY.host());

  @Order(4)
  @RegisterExtension
  static final AgentControllers CONTROLLERS = new AgentControllers(API, SETTINGS);

  private static Tenant tenant;

  @BeforeAll
  static void start() {
    tenant =
        Tenant.withProject(
            API.client(),
            "plans",
            new ProjectSpec(
                null, null, null, new Quota("32", "64Gi", "1Ti", "0", 100), null, null, null));
  }

  @AfterAll
  static void stop() {
    tenant.leave();
  }

  @Test
  void aReplacedAgentGetsItsDataBackAtOnceAndItsPlanWhenTheRegistryAnswers()
      throws IOException, InterruptedException {
    var file = "{path: /etc/app.conf, content: %s}".formatted("x".repeat(100_000));
    var digest =
        deploy("shop", "databases: {redis: {}}, access: members, files: [%s]".formatted(file));
    var planned = tenant.get("shop").getSpec();
    assertThat(git("shop").plan()).isEqualTo(digest);
    assertThat(planned.files().getFirst().content()).hasSize(100_000);

    REGISTRY.stop();
    try {
      replace("shop", SOURCE);

      soon().until(() -> messages("shop").contains("Waiting for the registry"));
      assertThat(tenant.get("shop").getSpec().databases()).isEqualTo(planned.databases());
      assertThat(tenant.get("shop").getSpec().access()).isEqualTo(Access.MEMBERS);
    } finally {
      // This also starts it again.
      REGISTRY.collectGarbage();
    }

    soon().untilAsserted(() -> assertThat(tenant.get("shop").getSpec()).isEqualTo(planned));
    assertThat(AgentClaim.load(API.client(), tenant.namespace())).noneMatch(AgentClaim::isRemoved);
  }

  @Test
  void aReplacementThatDoesNotFitTheVolumeIsHeldUntilItDoes() {
    deploy("held", "storage: {size: 3Gi}");

    replace("held", SOURCE + ", scaling: {max: 3}");

    soon().until(() -> messages("held").contains("status.git.lasting"));
    replace("held", SOURCE);
    soon()
        .untilAsserted(
            () -> assertThat(tenant.get("held").getSpec().storage().size()).isEqualTo("3Gi"));
  }

  @Test
  void aRestoredPlanNamesTheRegistryOfTodayAndOpensNothingThatAPersonClosed() {
    var stored = new String(plan("moved", "access: public"), UTF_8);
    tenant.apply("moved", "{%s, access: members}".formatted(SOURCE));
    endFetch("moved", stored.replace(REGISTRY.host(), "old.test").getBytes(UTF_8));

    replace("moved", SOURCE);

    soon().until(() -> tenant.get("moved").getSpec().source().artifact() != null);
    var spec = tenant.get("moved").getSpec();
    assertThat(spec.source().artifact())
        .startsWith(REGISTRY.host() + "/plans/moved/source@sha256:");
    assertThat(spec.access()).isEqualTo(Access.MEMBERS);
  }

  @Test
  void aPlanThatTheRegistryLacksFailsTheFetchAndChangesNothing() {
    fetch("lost", "{\"storedPlan\": \"sha256:%s\"}".formatted("b".repeat(64)));

    soon().untilAsserted(() -> assertThat(git("lost").failure()).contains("lost the plan"));
    assertThat(tenant.get("lost").getSpec().source().artifact()).isNull();
  }

  @Test
  void thePlanOfAnEarlierBuilderIsTakenFromItsMessage() throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      gzip.write(plan("early", "ports: [81]"));
    }

    fetch(
        "early",
        "{\"plan\": \"%s\"}".formatted(Base64.getEncoder().encodeToString(bytes.toByteArray())));

    soon().untilAsserted(() -> assertThat(git("early").failure()).isNull());
    assertThat(tenant.get("early").getSpec().ports()).containsExactly(81);
    assertThat(git("early").plan()).isNull();
  }

  /** Returns the digest of its plan, which has something lasting. */
  private static String deploy(String name, String fields) {
    tenant.apply(name, "{%s}".formatted(SOURCE));
    return endFetch(name, plan(name, fields));
  }

  private static String endFetch(String name, byte[] plan) {
    try (var client = REGISTRY.client()) {
      var repository = REGISTRY.reference("plans/%s/source".formatted(name));
      var digest = new PlanStore(client).push(plan, repository).selector();
      tenant
          .kubelet()
          .end(
              name,
              "build",
              0,
              "{\"storedPlan\": \"%s\", \"message\": \"for earlier operators\"}".formatted(digest));
      soon().until(() -> git(name).lasting() != null);
      return digest;
    }
  }

  private static void fetch(String name, String result) {
    tenant.apply(name, "{%s}".formatted(SOURCE));
    tenant.kubelet().end(name, "build", 0, result);
  }

  private static byte[] plan(String name, String fields) {
    var yaml =
        "---\n{notes: [], agents: [{name: %1$s, spec: {runtime: node, %2$s, source: {commit: %3$s, artifact: '%4$s/plans/%1$s/source@sha256:%5$s'}}}]}"
            .formatted(name, fields, "c".repeat(40), REGISTRY.host(), "a".repeat(64));
    return Serialization.asJson(Serialization.unmarshal(yaml, Map.class)).getBytes(UTF_8);
  }

  /** As kubectl does, with a file that has no annotations. */
  private static void replace(String name, String fields) {
    API.client()
        .resources(Agent.class)
        .inNamespace(tenant.namespace())
        .withName(name)
        .unlock()
        .edit(
            agent -> {
              agent.getMetadata().setAnnotations(Map.of());
              agent.setSpec(
                  Serialization.unmarshal("---\n{%s}".formatted(fields), AgentSpec.class));
              return agent;
            });
  }

  private static GitStatus git(String name) {
    return tenant.get(name).getStatus().git();
  }

  private static String messages(String name) {
    return tenant.get(name).getStatus().conditions().stream()
        .map(Condition::getMessage)
        .toList()
        .toString();
  }

  private static ConditionFactory soon() {
    return await().atMost(Duration.ofSeconds(60)).ignoreException(NullPointerException.class);
  }
}
