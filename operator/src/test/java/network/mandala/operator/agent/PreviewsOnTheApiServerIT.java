package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.project.Quota;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.testing.AgentControllers;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PreviewsOnTheApiServerIT {
  private static final String FRONTEND = "frontend: {image: 'f@sha256:" + "b".repeat(64) + "'}";
  private static final String REPOSITORY =
      "{source: {git: {url: 'https://git.test/%s', previews: All}}}";

  @Order(1)
  @RegisterExtension
  static final ApiServer API = ApiServer.sharedWithControllers();

  @Order(2)
  @RegisterExtension
  static final AgentControllers CONTROLLERS = new AgentControllers(API, Map.of());

  private static Tenant tenant;

  @BeforeAll
  static void start() {
    tenant =
        Tenant.withProject(
            API.client(),
            "previews",
            new ProjectSpec(
                null, null, null, new Quota("32", "64Gi", "1Ti", "0", 100), null, null, null));
  }

  @AfterAll
  static void stop() {
    tenant.leave();
  }

  @Test
  void everyPodOfAForkHasItsLabel() {
    create(
        "whole",
        "{source: {image: a}, releaseCommand: migrate, %s, databases: {redis: {backup: {schedule: '@daily'}}}}"
            .formatted(FRONTEND));
    soon()
        .untilAsserted(
            () -> {
              tenant.kubelet().pods("whole", "database").forEach(tenant.kubelet()::serveOnce);
              assertThat(components("whole")).contains("release");
            });
    var labels = new ArrayList<>(podLabels("whole"));
    tenant.kubelet().end("whole", "release", 0, "");
    var request = new OneOff("0000000a", "redis", Instant.now().plusSeconds(600));
    tenant.annotate("whole", OneOff.annotation(request.id()), request.value());
    create("fetched", REPOSITORY.formatted("a"));

    soon()
        .untilAsserted(
            () -> {
              assertThat(components("whole"))
                  .contains("agent", "frontend", "database", "database-job", "one-off");
              assertThat(components("fetched")).contains("build");
            });
    labels.addAll(podLabels("whole"));
    labels.addAll(podLabels("fetched"));
    assertThat(labels).allSatisfy(pod -> assertThat(pod).containsEntry(LabelKeys.FORK, "true"));
  }

  @Test
  void aFrontendOutsideTheFenceIsReplacedEvenIfItsSuccessorNeverGetsReady() {
    tenant.run("older", "{source: {image: a}, %s}".formatted(FRONTEND));
    assertThat(podLabels("older")).isNotEmpty().noneMatch(pod -> pod.containsKey(LabelKeys.FORK));
    var before = frontend("older").getMetadata().getUid();

    FieldManager.CLI.merge(
        agent("older"), Map.of("metadata", Map.of("labels", Map.of(LabelKeys.FORK, "true"))));
    tenant.apply("older", "{source: {image: a}, env: {A: b}, %s}".formatted(FRONTEND));

    soon()
        .untilAsserted(
            () -> {
              assertThat(components("older")).contains("frontend");
              assertThat(frontend("older").getMetadata().getUid()).isNotEqualTo(before);
              assertThat(podLabels("older")).allMatch(pod -> pod.containsKey(LabelKeys.FORK));
            });
  }

  @Test
  void aBranchThatTurnsOutToBeAForkLosesItsPreviewWithItsSecrets() {
    tenant.apply("forged", REPOSITORY.formatted("a"));
    record("forged", "branch");
    soon().until(() -> tenant.get("forged-pr-7") != null);

    record("forged", "fork");

    soon().untilAsserted(() -> assertThat(isDeleted("forged-pr-7")).isTrue());
  }

  @Test
  void anotherRepositoryInheritsNoPullRequestThatAnEarlierReleaseRecorded() {
    tenant.apply("moved", REPOSITORY.formatted("a"));
    record("moved", "branch");
    soon().until(() -> tenant.get("moved-pr-7") != null);

    tenant.apply("moved", REPOSITORY.formatted("b"));

    soon().untilAsserted(() -> assertThat(isDeleted("moved-pr-7")).isTrue());
  }

  @Test
  void aServiceClosesWithItsMainAgentThoughNoFetchEnds() {
    var main = "{source: {git: {url: 'https://git.test/a'}}%s}";
    tenant.apply("main", main.formatted(""));
    tenant.apply("main-web", "{source: {image: a}}");
    FieldManager.CLI.merge(
        agent("main-web"), Map.of("metadata", Map.of("labels", Map.of(LabelKeys.PARENT, "main"))));

    tenant.apply("main", main.formatted(", visibility: Private"));

    soon().until(() -> tenant.get("main-web").getSpec().access() == Access.PRIVATE);
  }

  @Test
  void aCommitsDatabaseIsBackedUpExceptInAPreviewAndAnIgnoredSizeIsNoted() {
    tenant.apply(
        "shop",
        "{source: {git: {url: 'https://git.test/a', previews: All}}, storage: {size: 1Gi}}");
    record("shop", "branch");

    for (var name : List.of("shop", "shop-pr-7")) {
      soon().until(() -> !tenant.kubelet().pods(name, "build").isEmpty());
      var result =
          """
          {"commit": "c", "notes": [], "agents": [{"name": "%s", "spec": {"databases": {"redis": {}}, "storage": {"size": "2Gi"}}}]}
          """;
      tenant.kubelet().end(name, "build", 0, result.formatted(name));
      soon().until(() -> tenant.get(name).getSpec().databases().redis() != null);
    }

    assertThat(tenant.get("shop").getSpec().databases().redis().backup()).isNotNull();
    assertThat(tenant.get("shop-pr-7").getSpec().databases().redis().backup()).isNull();
    soon()
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(tenant.get("shop").getStatus().git().notes())
                    .satisfiesExactly(
                        note -> assertThat(note).contains("redis gets a nightly backup"),
                        note -> assertThat(note).contains("agent set shop storage.size=2Gi")));
  }

  /** An Agent that has had a finalizer waits a minute for the registry, which is absent here. */
  private static boolean isDeleted(String name) {
    var agent = tenant.get(name);
    return agent == null || agent.isMarkedForDeletion();
  }

  private static void record(String name, String origin) {
    tenant.annotate(
        name,
        ResourceAnnotations.PULL_REQUEST_PREFIX + 7,
        origin + " refs/pull/7/head " + Instant.EPOCH);
  }

  private static void create(String name, String spec) {
    API.client()
        .resource(
            """
            apiVersion: mandala.network/v1alpha1
            kind: Agent
            metadata: {name: %s, labels: {%s: 'true'}}
            spec: %s
            """
                .formatted(name, LabelKeys.FORK, spec))
        .inNamespace(tenant.namespace())
        .create();
  }

  private static List<String> components(String agent) {
    return podLabels(agent).stream().map(pod -> pod.get(LabelKeys.COMPONENT)).toList();
  }

  /** Those of each pod template in the objects of an agent. */
  private static List<Map<String, String>> podLabels(String agent) {
    var client = API.client();
    return Stream.of(
            client.apps().deployments(),
            client.apps().statefulSets(),
            client.batch().v1().jobs(),
            client.batch().v1().cronjobs())
        .flatMap(
            kind ->
                kind
                    .inNamespace(tenant.namespace())
                    .withLabel(LabelKeys.AGENT, agent)
                    .list()
                    .getItems()
                    .stream())
        .map(workload -> Json.PLAIN.valueToTree(workload).findValue("template").get("metadata"))
        .map(metadata -> Json.PLAIN.convertValue(metadata, ObjectMeta.class).getLabels())
        .toList();
  }

  private static Deployment frontend(String agent) {
    return tenant.deployment(AgentNames.frontendOf(agent));
  }

  private static Resource<Agent> agent(String name) {
    return API.client().resources(Agent.class).inNamespace(tenant.namespace()).withName(name);
  }

  private static ConditionFactory soon() {
    return await().atMost(Duration.ofSeconds(40));
  }
}
