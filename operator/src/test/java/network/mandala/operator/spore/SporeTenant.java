package network.mandala.operator.spore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectCondition;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.project.TrustedSigner;
import network.mandala.crds.spore.Colour;
import network.mandala.crds.spore.Spore;
import network.mandala.crds.spore.SporeCondition;
import network.mandala.crds.spore.SporeReason;
import network.mandala.crds.spore.SporeSpec;
import network.mandala.operator.testing.PlayedPods;

/** Somebody with a project who applies Spores, and the kubelet of their pods. */
final class SporeTenant {

  static final Duration SOON = Duration.ofSeconds(60);

  private final KubernetesClient client;
  private final String project;
  private final PlayedPods kubelet;

  private SporeTenant(KubernetesClient client, String project) {
    this.client = client;
    this.project = project;
    this.kubelet = new PlayedPods(client, "10.1.2.3");
  }

  static SporeTenant withProject(KubernetesClient client, String name, TrustedSigner... signers) {
    var tenant = new SporeTenant(client, name);
    tenant.trust(signers);
    await()
        .atMost(SOON)
        .until(
            () -> {
              var status = client.resources(Project.class).withName(name).get().getStatus();
              return status != null
                  && StatusConditions.isTrue(status.conditions(), ProjectCondition.READY.word());
            });
    return tenant;
  }

  void trust(TrustedSigner... signers) {
    var resource = new Project();
    resource.setMetadata(new ObjectMetaBuilder().withName(project).build());
    resource.setSpec(new ProjectSpec(null, null, null, null, null, null, List.of(signers)));
    client.resource(resource).fieldManager("test").forceConflicts().serverSideApply();
  }

  void leave() {
    client.resources(Project.class).withName(project).delete();
  }

  String namespace() {
    return Namespaces.ofProject(project);
  }

  /**
   * @param spec YAML
   */
  void apply(String name, String spec) {
    var spore = new Spore();
    spore.setMetadata(new ObjectMetaBuilder().withName(name).withNamespace(namespace()).build());
    spore.setSpec(client.getKubernetesSerialization().unmarshal("---\n" + spec, SporeSpec.class));
    client.resource(spore).fieldManager("test").forceConflicts().serverSideApply();
  }

  Spore get(String name) {
    return client.resources(Spore.class).inNamespace(namespace()).withName(name).get();
  }

  void delete(String name) {
    client.resources(Spore.class).inNamespace(namespace()).withName(name).delete();
  }

  /** Fails while there is none. */
  Condition condition(String name, SporeCondition type) {
    var spore = get(name);
    assertThat(spore).as("spore %s", name).isNotNull();
    assertThat(spore.getStatus()).as("status of spore %s", name).isNotNull();
    return StatusConditions.find(spore.getStatus().conditions(), type.word())
        .orElseThrow(() -> new AssertionError("spore %s has no %s".formatted(name, type.word())));
  }

  /** Waits until Ready gives a reason for the spec as it is now; its message. */
  String awaitReason(String name, SporeReason reason) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              var ready = condition(name, SporeCondition.READY);
              assertThat(ready.getReason()).as(ready.getMessage()).isEqualTo(reason.word());
              assertThat(ready.getObservedGeneration())
                  .isEqualTo(get(name).getMetadata().getGeneration());
            });
    return condition(name, SporeCondition.READY).getMessage();
  }

  /** As above, while every pod is said to be ready. */
  void serveUntilReady(String name) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              pods(name).forEach(this::serveOnce);
              var ready = condition(name, SporeCondition.READY);
              assertThat(ready.getReason())
                  .as(ready.getMessage())
                  .isEqualTo(SporeReason.RUNNING.word());
              assertThat(ready.getObservedGeneration())
                  .isEqualTo(get(name).getMetadata().getGeneration());
            });
  }

  /** Pods that are not over. */
  List<Pod> pods(String name) {
    return client
        .pods()
        .inNamespace(namespace())
        .withLabel(LabelKeys.SPORE, name)
        .list()
        .getItems()
        .stream()
        .filter(pod -> !pod.isMarkedForDeletion())
        .toList();
  }

  List<Pod> pods(String name, Colour color) {
    return pods(name).stream()
        .filter(
            pod -> ColorSet.word(color).equals(pod.getMetadata().getLabels().get(LabelKeys.COLOUR)))
        .toList();
  }

  Deployment deployment(String name, Colour color) {
    return client
        .apps()
        .deployments()
        .inNamespace(namespace())
        .withName(name + "-" + ColorSet.word(color))
        .get();
  }

  Service service(String name) {
    return client.services().inNamespace(namespace()).withName(name).get();
  }

  /** The colour that its Service leads to. */
  String selected(String name) {
    return service(name).getSpec().getSelector().get(LabelKeys.COLOUR);
  }

  void serveOnce(Pod pod) {
    kubelet.serveOnce(pod);
  }

  void crash(Pod pod, int exitCode, String lastLines) {
    kubelet.crash(pod, exitCode, lastLines);
  }
}
