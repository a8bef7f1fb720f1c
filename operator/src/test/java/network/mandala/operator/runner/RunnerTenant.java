package network.mandala.operator.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectCondition;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.runner.RunnerCondition;
import network.mandala.crds.runner.RunnerLabels;
import network.mandala.crds.runner.RunnerReason;
import network.mandala.crds.runner.RunnerSpec;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.testing.PlayedPods;

/** Somebody with a project who applies Runners, and the kubelet of their pods. */
final class RunnerTenant {

  static final Duration SOON = Duration.ofSeconds(30);

  private final KubernetesClient client;
  private final String project;
  private final PlayedPods kubelet;

  private RunnerTenant(KubernetesClient client, String project, PlayedPods kubelet) {
    this.client = client;
    this.project = project;
    this.kubelet = kubelet;
  }

  /**
   * @param spec of the project, in YAML
   */
  static RunnerTenant withProject(
      KubernetesClient client, String name, String spec, PlayedPods kubelet) {
    var resource = new Project();
    resource.setMetadata(new ObjectMetaBuilder().withName(name).build());
    resource.setSpec(
        client.getKubernetesSerialization().unmarshal("---\n" + spec, ProjectSpec.class));
    client.resource(resource).fieldManager("test").forceConflicts().serverSideApply();
    await()
        .atMost(SOON)
        .until(
            () -> {
              var status = client.resources(Project.class).withName(name).get().getStatus();
              return status != null
                  && StatusConditions.isTrue(status.conditions(), ProjectCondition.READY.word());
            });
    return new RunnerTenant(client, name, kubelet);
  }

  void leave() {
    client.resources(Project.class).withName(project).delete();
  }

  String namespace() {
    return Namespaces.ofProject(project);
  }

  /**
   * @param spec YAML in flow style, without the outer braces
   */
  void apply(String name, String spec) {
    var runner = new Runner();
    runner.setMetadata(new ObjectMetaBuilder().withName(name).withNamespace(namespace()).build());
    runner.setSpec(
        client.getKubernetesSerialization().unmarshal("---\n{" + spec + "}", RunnerSpec.class));
    client.resource(runner).fieldManager("test").forceConflicts().serverSideApply();
  }

  Runner get(String name) {
    return client.resources(Runner.class).inNamespace(namespace()).withName(name).get();
  }

  void delete(String name) {
    client.resources(Runner.class).inNamespace(namespace()).withName(name).delete();
  }

  /** Fails while there is none for the spec as it is now. */
  Condition condition(String name, RunnerCondition type) {
    var runner = get(name);
    assertThat(runner.getStatus()).as("status of runner %s", name).isNotNull();
    var condition =
        StatusConditions.find(runner.getStatus().conditions(), type.word())
            .orElseThrow(() -> new AssertionError(name + " has no " + type.word()));
    assertThat(condition.getObservedGeneration()).isEqualTo(runner.getMetadata().getGeneration());
    return condition;
  }

  /** Waits until a condition gives a reason for the spec as it is now; its message. */
  String awaitReason(String name, RunnerCondition type, RunnerReason reason) {
    await().atMost(SOON).untilAsserted(() -> assertReason(name, type, reason));
    return condition(name, type).getMessage();
  }

  String awaitReason(String name, RunnerReason reason) {
    return awaitReason(name, RunnerCondition.READY, reason);
  }

  /** Waits until all wanted pods serve, while every pod is said to be ready. */
  void serveUntilReady(String name) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              pods(name).forEach(kubelet::serveOnce);
              assertReason(name, RunnerCondition.ROLLED_OUT, RunnerReason.SERVING);
            });
  }

  private void assertReason(String name, RunnerCondition type, RunnerReason reason) {
    var condition = condition(name, type);
    assertThat(condition.getReason()).as(condition.getMessage()).isEqualTo(reason.word());
  }

  /** Pods that were not told to end. */
  List<Pod> pods(String name) {
    return allPods(name).stream().filter(pod -> !pod.isMarkedForDeletion()).toList();
  }

  List<Pod> allPods(String name) {
    return pods(name, Labels.COMPONENT_RUNNER);
  }

  /** The pods that fetch its model, or have fetched it. */
  List<Pod> fetchers(String name) {
    return pods(name, Labels.COMPONENT_BUILD);
  }

  private List<Pod> pods(String name, String component) {
    return client
        .pods()
        .inNamespace(namespace())
        .withLabels(Map.of(LabelKeys.RUNNER, name, LabelKeys.COMPONENT, component))
        .list()
        .getItems();
  }

  /** The Jobs that fetch its model, with their credentials. */
  List<HasMetadata> fetches(String name) {
    return Stream.<HasMetadata>concat(
            client
                .batch()
                .v1()
                .jobs()
                .inNamespace(namespace())
                .withLabel(LabelKeys.RUNNER, name)
                .list()
                .getItems()
                .stream(),
            client
                .secrets()
                .inNamespace(namespace())
                .withLabel(LabelKeys.RUNNER, name)
                .list()
                .getItems()
                .stream())
        .filter(object -> !object.isMarkedForDeletion())
        .toList();
  }

  Resource<Deployment> deployment(String name) {
    return client.apps().deployments().inNamespace(namespace()).withName(RunnerLabels.nameOf(name));
  }

  Resource<Service> service(String name) {
    return client.services().inNamespace(namespace()).withName(RunnerLabels.nameOf(name));
  }

  Resource<NetworkPolicy> policy(String name) {
    return client
        .network()
        .v1()
        .networkPolicies()
        .inNamespace(namespace())
        .withName(RunnerLabels.nameOf(name));
  }

  /** Waits until there is nothing that was made for a runner. */
  void awaitNothing(String name) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              assertThat(deployment(name).get()).isNull();
              assertThat(service(name).get()).isNull();
              assertThat(allPods(name)).isEmpty();
              assertThat(policy(name).get()).isNull();
            });
  }
}
