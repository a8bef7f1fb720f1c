package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.util.Map;
import network.mandala.agent.volume.DataPart;
import network.mandala.crds.agent.SecretLabels;
import network.mandala.crds.testing.ApiServer;
import network.mandala.kubernetes.FieldManager;
import network.mandala.operator.agent.decide.release.AgentSecrets;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.testing.AgentControllers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Secrets that clients made for variables of agents. */
class SecretsOnTheApiServerIT {

  @Order(0)
  @RegisterExtension
  static final ApiServer api = ApiServer.sharedWithControllers();

  private static final Duration SOON = Duration.ofSeconds(40);

  @RegisterExtension
  static final AgentControllers controllers = new AgentControllers(api, Map.of());

  private static Tenant tenant;

  @BeforeAll
  static void start() {
    tenant = Tenant.withProject(api.client(), "secrets");
  }

  @AfterAll
  static void stop() {
    tenant.leave();
  }

  @Test
  void aSecretBelongsToTheAgentThatNamesItAndIsWrittenOnce() {
    secret("bot", "s1");
    secret("bot", "never-named");

    tenant.run("bot", spec("a", "s1"));
    await().atMost(SOON).until(() -> isOwned("s1"));
    var versions = tenant.versions("bot");
    tenant.run("bot", spec("a", "s1") + "\nscaling: {targetCPU: 60}");

    assertThat(tenant.versions("bot")).as("nothing to write").isEqualTo(versions);
    assertThat(isOwned("never-named")).isFalse();
    assertThat(get("s1").getData()).as("the value stays").containsKey("TOKEN");
  }

  @Test
  void anotherSecretIsAnotherReleaseAndAnEarlierOneGetsTheNewValue() {
    secret("rotates", "r1");
    secret("rotates", "r2");
    tenant.run("rotates", spec("a", "r1"));
    var first = tenant.get("rotates").getStatus().release();

    tenant.run("rotates", spec("b", "r2"));
    assertThat(tenant.get("rotates").getStatus().release()).isNotEqualTo(first);
    assertThat(named("rotates")).isEqualTo("r2");

    tenant.run("rotates", spec("b", "r2") + "\nrelease: " + first);
    assertThat(tenant.get("rotates").getStatus().release()).isEqualTo(first);
    assertThat(named("rotates")).isEqualTo("r2");
    assertThat(get("r1")).as("a release that can be returned to names it").isNotNull();
  }

  /** An earlier operator deletes every Secret of the agent that it has no use for. */
  @Test
  void aFileHasNoOwnerAndStillGoesWhenItIsReplacedOrTheAgentIs() {
    var spec = "source: {image: a}\ndatabases: {redis: {backup: {s3Secret: %s}}}";
    secret("files", "f1");
    secret("files", "f2");

    tenant.apply("files", spec.formatted("f1"));
    await().atMost(SOON).until(() -> !get("f1").getMetadata().getAnnotations().isEmpty());
    assertThat(isOwned("f1")).isFalse();

    new FieldManager("test")
        .merge(
            api.client().resource(tenant.get("files")),
            Map.of("spec", DataPart.REDIS.spec(Map.of("backup", Map.of("s3Secret", "f2")))));
    await().atMost(SOON).until(() -> get("f1") == null);
    assertThat(get("f2").getData()).containsKey("TOKEN");

    tenant.delete("files");
    await().atMost(SOON).until(() -> get("f2") == null);
  }

  @Test
  void allOfThemGoWithTheAgent() {
    secret("leaves", "l1");
    secret("leaves", "of-a-push-that-was-killed");
    secret("stays", "of-another-agent");
    tenant.run("leaves", spec("a", "l1"));

    tenant.delete("leaves");

    await().atMost(SOON).until(() -> get("l1") == null && get("of-a-push-that-was-killed") == null);
    assertThat(get("of-another-agent")).isNotNull();
  }

  private static String spec(String image, String secret) {
    return "source: {image: %s}\nsecretEnv: {TOKEN: {name: %s, key: TOKEN}}"
        .formatted(image, secret);
  }

  private static void secret(String agent, String name) {
    api.client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(tenant.namespace())
                .withLabels(SecretLabels.of("secrets", agent))
                .endMetadata()
                .withImmutable(true)
                .addToData("TOKEN", "aHVudGVyMg==")
                .build())
        .create();
  }

  private static Secret get(String name) {
    return api.client().secrets().inNamespace(tenant.namespace()).withName(name).get();
  }

  private static boolean isOwned(String name) {
    return !get(name).getMetadata().getOwnerReferences().isEmpty();
  }

  /** The Secret that the pod of an agent is given. */
  private static String named(String agent) {
    return tenant
        .kubelet()
        .pods(agent, Labels.COMPONENT_AGENT)
        .getFirst()
        .getSpec()
        .getContainers()
        .getFirst()
        .getEnv()
        .stream()
        .filter(AgentSecrets::isReference)
        .findFirst()
        .orElseThrow()
        .getValueFrom()
        .getSecretKeyRef()
        .getName();
  }
}
