package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.operator.reconcile.SchedulerMessage;
import network.mandala.operator.testing.TestKeys;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.Writes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The operator and the real scheduler, with nodes that have no kubelet. */
class SeveralNodesIT {
  @RegisterExtension static final ApiServer API = ApiServer.alone();

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String NAMESPACE = "mandala-project-demo";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private static RunningProgram scheduler;
  private static TestOperator operator;
  private static Tenant tenant;

  @BeforeAll
  static void start(@TempDir Path folder) {
    scheduler =
        RunningProgram.start(
            folder,
            "kube-scheduler",
            List.of("--kubeconfig=" + API.kubeconfig(), "--leader-elect=false", "--secure-port=0"));
    TestKeys.write(folder);
    operator = TestOperator.start(API, folder, Map.of(), Writes.unlimited());
    tenant = Tenant.withProject(API.client(), "demo");
  }

  @AfterAll
  static void stop() {
    operator.close();
    scheduler.close();
  }

  @AfterEach
  void removeNodes() {
    API.client().pods().inNamespace(NAMESPACE).withGracePeriod(0).delete();
    API.client().nodes().delete();
  }

  @Test
  void twoPodsTakeTwoNodesWhereNoneHasAZone() {
    addNode("large", 64, "");
    addNode("small", 1, "");
    awaitKnown("large", "small");

    var template = template("bare", "scaling: {replicas: 2}");

    assertThat(List.of(place(template), place(template)))
        .containsExactlyInAnyOrder("large", "small");
  }

  @Test
  void twoPodsTakeTwoZones() {
    addNode("east-1", 64, "east");
    addNode("east-2", 64, "east");
    addNode("west-1", 1, "west");
    awaitKnown("east-1", "east-2", "west-1");

    var template = template("zoned", "scaling: {replicas: 2}");

    assertThat(List.of(place(template), place(template))).containsOnlyOnce("west-1");
  }

  @Test
  void aDrainTakesOneFrontendPodAtATime() {
    tenant.apply("pages", "{source: {image: a}, frontend: {image: b, replicas: 2}}");

    var budget =
        await()
            .atMost(PATIENCE)
            .until(
                API.client()
                        .policy()
                        .v1()
                        .podDisruptionBudget()
                        .inNamespace(NAMESPACE)
                        .withName("pages-frontend")
                    ::get,
                Objects::nonNull);

    assertThat(budget.getSpec().getMaxUnavailable().getIntVal()).isOne();
    assertThat(budget.getSpec().getSelector())
        .isEqualTo(deployment("pages-frontend").getSpec().getSelector());
  }

  @Test
  void theSchedulersWordsAboutAVolumeOnADrainedNodeAreUnderstood() {
    addNode("drained", 8, "");
    API.client().nodes().withName("drained").patch(MERGE, "{\"spec\": {\"unschedulable\": true}}");
    addNode("free", 8, "");
    create(
        """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: disk}
        spec:
          accessModes: [ReadWriteOnce]
          capacity: {storage: 1Gi}
          local: {path: /disk}
          nodeAffinity:
            required:
              nodeSelectorTerms:
                - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [drained]}]
        """);
    var template = template("stored", "storage: {size: 1Gi}");
    API.client()
        .persistentVolumeClaims()
        .inNamespace(NAMESPACE)
        .withName("stored-data")
        .patch(
            MERGE,
            """
            {"metadata": {"annotations": {"pv.kubernetes.io/bind-completed": "yes"}}, "spec": {"volumeName": "disk"}}
            """);
    awaitKnown("free");

    var pod = API.client().resource(createPod(template));

    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(SchedulerMessage.of(pod.get()).orElse(""))
                    .contains("node that is down, drained or removed"));
  }

  @Test
  void publicAddressesAreDeniedAsNodesComeAndGo() {
    addNode("joins", 8, "");
    setAddress("joins", "203.0.113.7");
    await().atMost(PATIENCE).until(() -> denied().contains("203.0.113.7/32"));

    setAddress("joins", "203.0.113.8");
    await().atMost(PATIENCE).until(() -> denied().contains("203.0.113.8/32"));
    assertThat(denied()).doesNotContain("203.0.113.7/32");

    operator.awaitIdle("Project");
    API.client().nodes().withName("joins").delete();
    await().atMost(PATIENCE).until(() -> !denied().contains("203.0.113.8/32"));
  }

  private static List<String> denied() {
    var policies = API.client().network().networkPolicies().inNamespace(NAMESPACE);
    return Stream.ofNullable(policies.withName("agents").get())
        .flatMap(policy -> policy.getSpec().getEgress().stream())
        .flatMap(rule -> rule.getTo().stream())
        .flatMap(peer -> Stream.ofNullable(peer.getIpBlock()))
        .flatMap(block -> block.getExcept().stream())
        .toList();
  }

  /** While nothing else would reconcile the project. */
  private static void setAddress(String node, String address) {
    operator.awaitIdle("Project");
    API.client()
        .nodes()
        .withName(node)
        .subresource("status")
        .patch(
            MERGE,
            "{\"status\": {\"addresses\": [{\"type\": \"ExternalIP\", \"address\": \"%s\"}]}}"
                .formatted(address));
  }

  private static void addNode(String name, int cores, String zone) {
    create(
        """
        apiVersion: v1
        kind: Node
        metadata:
          name: %1$s
          labels: {kubernetes.io/hostname: %1$s%2$s}
        status:
          allocatable: {cpu: "%3$d", memory: %3$dGi, ephemeral-storage: 100Gi, pods: "100"}
        """
            .formatted(
                name, zone.isEmpty() ? "" : ", topology.kubernetes.io/zone: " + zone, cores));
    // The API server taints a new node until its kubelet is ready.
    API.client().nodes().withName(name).patch(MERGE, "{\"spec\": {\"taints\": null}}");
  }

  /** The scheduler knows a node once it has placed a pod there. */
  private static void awaitKnown(String... nodes) {
    var template = template("scout", "ports: []");
    for (var node : nodes) {
      template.getSpec().setNodeSelector(Map.of("kubernetes.io/hostname", node));
      place(template);
    }
  }

  private static PodTemplateSpec template(String agent, String spec) {
    tenant.apply(agent, "{source: {image: a}, %s}".formatted(spec));
    return deployment(agent).getSpec().getTemplate();
  }

  private static Deployment deployment(String name) {
    var deployment = API.client().apps().deployments().inNamespace(NAMESPACE).withName(name);
    return await().atMost(PATIENCE).until(deployment::get, Objects::nonNull);
  }

  private static String place(PodTemplateSpec template) {
    var pod = API.client().resource(createPod(template));
    return await()
        .atMost(PATIENCE)
        .until(() -> pod.get().getSpec().getNodeName(), Objects::nonNull);
  }

  /** As a ReplicaSet would. */
  private static Pod createPod(PodTemplateSpec template) {
    return API.client()
        .resource(
            new PodBuilder()
                .withMetadata(template.getMetadata())
                .editMetadata()
                .withGenerateName("pod-")
                .withNamespace(NAMESPACE)
                .addToLabels("pod-template-hash", "1")
                .endMetadata()
                .withSpec(template.getSpec())
                .build())
        .create();
  }

  private static void create(String yaml) {
    API.client().resource(yaml).create();
  }
}
