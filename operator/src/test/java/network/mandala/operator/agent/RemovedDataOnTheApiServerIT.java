package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.DatabaseAnnotations;
import network.mandala.crds.agent.DatabaseCopy;
import network.mandala.crds.agent.DatabaseRequest;
import network.mandala.crds.agent.DatabaseRequestState;
import network.mandala.crds.agent.DatabaseStatus;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.project.Quota;
import network.mandala.crds.testing.ApiServer;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.OptimisticUpdate;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.operator.agent.act.ClaimSweep;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.testing.AgentControllers;
import network.mandala.tenant.api.view.RemovedVolume;
import network.mandala.tenant.service.data.AgentUpdate;
import network.mandala.tenant.service.data.AgentWriter;
import network.mandala.tenant.service.data.DataGuard;
import network.mandala.tenant.service.data.RemovedData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RemovedDataOnTheApiServerIT {
  private static final String PLAIN = "{source: {image: a}}";
  private static final String STORED =
      "{source: {image: a}, storage: {size: 1Gi, mountPath: /notes}}";
  private static final Duration SOON = Duration.ofSeconds(40);

  @Order(1)
  @RegisterExtension
  static final ApiServer API = ApiServer.sharedWithControllers();

  @Order(2)
  @RegisterExtension
  static final AgentControllers CONTROLLERS = new AgentControllers(API, Map.of());

  private static Tenant tenant;
  private static RemovedData data;

  @BeforeAll
  static void start() {
    tenant =
        Tenant.withProject(
            API.client(),
            "removed",
            new ProjectSpec(
                null, null, null, new Quota("16", "64Gi", "1Ti", "0", 100), null, null, null));
    data = new RemovedData(API.client(), FieldManager.CLI, tenant.namespace(), Clock.systemUTC());
  }

  @AfterAll
  static void stop() {
    tenant.leave();
  }

  @Test
  void aNewAgentOfTheSameNameStartsEmptyUntilItAsksForTheData() {
    run("again", STORED);
    API.client()
        .resource(tenant.get("again"))
        .withPropagationPolicy(DeletionPropagation.FOREGROUND)
        .delete();
    until(
        "again",
        () ->
            assertThat(tenant.children("again"))
                .containsExactly("PersistentVolumeClaim/again-data"));
    until("again", () -> assertThat(removed("again")).isNotEmpty());
    // The finalizer would wait a minute for a registry.
    FieldManager.CLI.merge(
        API.client().resource(tenant.get("again")),
        Map.of("metadata", Map.of("finalizers", List.of())));
    until("again", () -> assertThat(tenant.get("again")).isNull());
    var kept = new AgentClaim(claim("again-data").get());
    assertThat(kept.keptUntil()).contains(kept.removedAt().plus(Duration.ofDays(7)));

    run("again", STORED);
    assertThat(mounted("again")).containsExactly("again-data.2");

    data.restore("again", Set.of());
    until("again", () -> assertThat(removed("again")).containsExactly("again-data.2"));
    assertThat(mounted("again")).containsExactly("again-data");
    assertThatThrownBy(() -> data.restore("again", Set.of()))
        .hasMessageContaining("restored already");

    data.purge("again", Set.of());
    until("again", () -> assertThat(tenant.deleted("again-data.2")).isTrue());
    assertThat(tenant.deleted("again-data")).isFalse();
  }

  @Test
  void revertingARemovalBringsTheDataBack() {
    removeVolume("reverts");
    run("reverts", STORED);
    assertThat(mounted("reverts")).containsExactly("reverts-data");
    until("reverts", () -> assertThat(removed("reverts")).isEmpty());
  }

  @Test
  void aPushDropsDataOnlyOnPurposeEvenAfterARestore() {
    removeVolume("pushed");
    data.restore("pushed", Set.of());
    awaitRunning("pushed");
    assertThat(tenant.get("pushed").getSpec().storage().mountPath()).isEqualTo("/notes");
    Map<String, Object> spec = Map.of("source", Map.of("image", "a"));

    assertThatThrownBy(() -> guard().admit("pushed", update("pushed", spec), DataGuard.Intent.KEEP))
        .hasMessageContainingAll("its volume at /notes", "--delete-data");

    assertThat(guard().admit("pushed", update("pushed", spec), DataGuard.Intent.DELETE))
        .isPresent();
    push("pushed", spec);
    until("pushed", () -> assertThat(removed("pushed")).containsExactly("pushed-data"));
    run("pushed", STORED);
    assertThat(mounted("pushed")).containsExactly("pushed-data.2");
  }

  @Test
  void aVolumeThatAnotherToolDeclaresDoesNotBlockAPush() {
    run("shared", STORED);
    assertThat(
            guard()
                .admit(
                    "shared",
                    update("shared", Map.of("source", Map.of("image", "b"))),
                    DataGuard.Intent.KEEP))
        .isEmpty();
  }

  @Test
  void aRollbackThatNeedsARemovedVolumeIsRefused() {
    removeVolume("rolls");
    var before = tenant.get("rolls").getStatus();

    assertThatThrownBy(() -> writer().rollBack("rolls", before.releases().getLast().id()))
        .hasMessageContainingAll("the volume at /notes", "mandala data restore");

    tenant.awaitReason("rolls", AgentReason.RUNNING);
    assertThat(tenant.get("rolls").getStatus().release()).isEqualTo(before.release());
    assertThat(mounted("rolls")).isEmpty();
  }

  @Test
  void aVolumeThatCannotGrowBlocksNothing() {
    run("grows", STORED);
    run("grows", STORED.replace("1Gi", "2Gi").replace("image: a", "image: b"));
    assertThat(tenant.get("grows").getStatus().image()).startsWith("b");
    assertThat(tenant.condition("grows", AgentCondition.READY).getMessage())
        .contains("has 1Gi, not 2Gi");

    run("grows", STORED);
    assertThat(tenant.condition("grows", AgentCondition.READY).getMessage()).doesNotContain("Note");
  }

  @Test
  void expiryDeletesOnlyWhatIsDueAndUnwanted() {
    List.of("due", "fresh", "awaited", "mounted").forEach(this::removeVolume);
    API.client()
        .resource(
            """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: sleeping-runner}
    spec:
      replicas: 0
      selector: {matchLabels: {a: b}}
      template:
        metadata: {labels: {a: b}}
        spec: {containers: [{name: a, image: a}], volumes: [{name: a, persistentVolumeClaim: {claimName: mounted-data}}]}
    """)
        .inNamespace(tenant.namespace())
        .create();
    tenant.apply("awaited", STORED.replace("{source", "{suspend: true, source"));

    for (var name : List.of("mounted-data", "awaited-data", "due-data")) {
      FieldManager.CLI.merge(
          claim(name),
          Map.of(
              "metadata",
              Map.of("annotations", Map.of(ObjectAnnotations.KEPT_UNTIL, "2020-01-01T00:00:00Z"))));
    }

    await()
        .atMost(SOON)
        .during(ClaimSweep.INTERVAL)
        .until(
            () ->
                tenant.deleted("due-data")
                    && !tenant.deleted("fresh-data")
                    && !tenant.deleted("mounted-data")
                    && !tenant.deleted("awaited-data"));
  }

  @Test
  void dataThatExpiredDuringABlockIsKeptForAWholePeriodAfterIt() {
    var other = Tenant.withProject(API.client(), "unblocked");
    other.run("shop", STORED);
    other.run("shop", PLAIN);
    await().atMost(SOON).until(() -> other.expires("shop-data"));
    var claim =
        API.client().persistentVolumeClaims().inNamespace(other.namespace()).withName("shop-data");
    ProjectBlock.set(API.client(), FieldManager.CLI, "unblocked", "spam");
    other.awaitReason("shop", AgentReason.PROJECT_BLOCKED);
    // The new period starts from this condition, which can be written after the Agent's.
    var project = API.client().resources(Project.class).withName("unblocked");
    await()
        .atMost(SOON)
        .until(() -> StatusConditions.isTrue(project.get().getStatus().conditions(), "Blocked"));
    FieldManager.CLI.merge(
        claim,
        Map.of(
            "metadata",
            Map.of(
                "annotations",
                Map.of(
                    ObjectAnnotations.REMOVED_AT, "2020-01-01T00:00:00Z",
                    ObjectAnnotations.KEPT_UNTIL, "2020-01-08T00:00:00Z"))));
    var soonest = Instant.now().plus(Duration.ofDays(7)).minusSeconds(1);

    ProjectBlock.lift(API.client(), FieldManager.CLI, "unblocked");

    await()
        .atMost(SOON)
        .until(
            () ->
                other.deleted("shop-data")
                    || new AgentClaim(claim.get()).keptUntil().orElseThrow().isAfter(soonest));
    assertThat(other.deleted("shop-data")).isFalse();
    other.leave();
  }

  @Test
  void aDatabaseReturnsWithItsBackupsAndRepeatsNoRestore() {
    var copy = "20260301T120000Z";
    run("rows", "{source: {image: a}, databases: {redis: {memory: 300Mi}}}");
    tenant.annotate("rows", DatabaseAnnotations.restore("redis"), copy);
    tenant.kubelet().endDatabaseJob("rows", 0, "done %s\ncopy %1$s 42\n".formatted(copy));
    until(
        "rows",
        () ->
            assertThat(database("rows").restore())
                .isEqualTo(new DatabaseRequest(copy, DatabaseRequestState.DONE, copy)));
    run("rows", PLAIN);
    until(
        "rows",
        () ->
            assertThat(tenant.children("rows"))
                .noneMatch(child -> child.matches("(Job|StatefulSet)/.*")));
    assertThat(removed("rows")).containsExactlyInAnyOrder("rows-redis", "rows-redis-backups");

    data.restore("rows", Set.of());
    awaitRunning("rows");

    push("rows", Map.of("source", Map.of("image", "a"), "databases", Map.of("redis", Map.of())));
    assertThat(tenant.get("rows").getSpec().databases().redis().memory()).isEqualTo("300Mi");
    assertThat(database("rows").backups()).containsExactly(new DatabaseCopy(copy, 42L));
    assertThat(tenant.children("rows")).noneMatch(child -> child.startsWith("Job/"));
  }

  @Test
  void aClaimOfAnEarlierReleaseLosesItsOwner() {
    run("older", STORED);
    claim("older-data")
        .unlock()
        .edit(
            claim -> {
              claim.addOwnerReference(tenant.get("older"));
              return claim;
            });
    until(
        "older",
        () -> assertThat(claim("older-data").get().getMetadata().getOwnerReferences()).isEmpty());
  }

  private void removeVolume(String agent) {
    run(agent, STORED);
    run(agent, PLAIN);
    until(agent, () -> assertThat(removed(agent)).containsExactly(agent + "-data"));
  }

  private static void run(String agent, String spec) {
    tenant.apply(agent, spec);
    awaitRunning(agent);
  }

  private static void awaitRunning(String agent) {
    until(
        agent,
        () -> {
          var rollout = tenant.condition(agent, AgentCondition.ROLLED_OUT);
          assertThat(rollout.getStatus()).as(rollout.getMessage()).isEqualTo("True");
          assertThat(rollout.getObservedGeneration())
              .isEqualTo(tenant.get(agent).getMetadata().getGeneration());
        });
  }

  private static void until(String agent, Runnable assertion) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              tenant.kubelet().endTerminating();
              for (var component : List.of(Labels.COMPONENT_AGENT, Labels.COMPONENT_DATABASE)) {
                tenant.kubelet().pods(agent, component).forEach(tenant.kubelet()::serveOnce);
              }
              assertion.run();
            });
  }

  private static List<String> removed(String agent) {
    return data.list().stream()
        .filter(volume -> volume.agent().equals(agent))
        .map(RemovedVolume::name)
        .toList();
  }

  private static List<String> mounted(String agent) {
    return tenant.deployment(agent).getSpec().getTemplate().getSpec().getVolumes().stream()
        .filter(volume -> volume.getPersistentVolumeClaim() != null)
        .map(volume -> volume.getPersistentVolumeClaim().getClaimName())
        .toList();
  }

  private static DatabaseStatus database(String agent) {
    return tenant.get(agent).getStatus().databases().getFirst();
  }

  private static Resource<PersistentVolumeClaim> claim(String name) {
    return API.client().persistentVolumeClaims().inNamespace(tenant.namespace()).withName(name);
  }

  private static AgentUpdate update(String name, Map<String, Object> spec) {
    return AgentUpdate.ofUpload(FieldManager.CLI, tenant.get(name), spec, Map.of());
  }

  private static DataGuard guard() {
    return new DataGuard(API.client(), FieldManager.CLI, tenant.namespace());
  }

  private static AgentWriter writer() {
    return new AgentWriter(API.client(), FieldManager.CLI, tenant.namespace());
  }

  @Test
  void repeatingARestoreDoesNotReachForAnOlderRemoval() {
    removeVolume("twice");
    FieldManager.CLI.merge(
        claim("twice-data"),
        Map.of(
            "metadata",
            Map.of(
                "annotations",
                Map.of(
                    ObjectAnnotations.REMOVED_AT,
                    "2020-01-01T00:00:00Z",
                    ObjectAnnotations.RETURNS_TO,
                    "nobody"))));
    run("twice", STORED);
    run("twice", PLAIN);
    until("twice", () -> assertThat(removed("twice")).hasSize(2));
    data.restore("twice", Set.of());
    until("twice", () -> assertThat(removed("twice")).containsExactly("twice-data"));

    assertThatThrownBy(() -> data.restore("twice", Set.of()))
        .hasMessageContaining("restored already");
  }

  @Test
  void aPurgeWithoutNamesSparesWhatWaitsToBeRestored() {
    removeVolume("waits");
    tenant.apply("waits", PLAIN.replace("{source", "{suspend: true, source"));
    data.restore("waits", Set.of());

    assertThatThrownBy(() -> data.purge("waits", Set.of()))
        .hasMessageContaining("waits to be restored");
  }

  /** Retries as the bridge does, because the operator writes the Agent's status meanwhile. */
  private void push(String name, Map<String, Object> spec) {
    assertThat(
            OptimisticUpdate.succeeds(
                () -> writer().push(name, update(name, spec), _ -> Map.of()) != null))
        .isTrue();
  }
}
