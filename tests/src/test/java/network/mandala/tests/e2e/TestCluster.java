package network.mandala.tests.e2e;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The cluster that {@code KUBECONFIG} names, with Mandala in it. One client serves all tests. */
final class TestCluster {
  static final String SYSTEM = "mandala-system";

  /** A class locks this while it changes the GPUs that the node advertises. */
  static final String GPUS = "the GPUs";

  /**
   * The order of classes that take longest: they begin first, so that none runs alone at the end.
   */
  static final int LONG_RUNNING = 1;

  static final Duration WAIT_LIMIT = Duration.ofMinutes(5);

  private static final KubernetesClient CLIENT = connect();

  private TestCluster() {}

  static KubernetesClient client() {
    return CLIENT;
  }

  /**
   * Waits for what the cluster does by itself; looks often, so that a test is no slower than the
   * cluster. The limit is there for what hangs and says nothing of speed: other tests share the
   * machine.
   */
  static ConditionFactory await() {
    return Awaitility.await()
        .atMost(WAIT_LIMIT)
        .pollInterval(Duration.ofMillis(250))
        .pollDelay(Duration.ZERO);
  }

  /** This wait also ends, with the reason, at a {@link FinalFailure} that it does not await. */
  static ConditionFactory await(
      Supplier<? extends HasMetadata> resource, String... awaitedReasons) {
    return await().failFast(() -> requireNoFinalFailure(resource.get(), awaitedReasons));
  }

  static void requireNoFinalFailure(HasMetadata resource, String... awaitedReasons) {
    var failure = FinalFailure.find(resource, Set.of(awaitedReasons));
    if (failure.isPresent()) {
      throw new AssertionError(
          "%s %s/%s has failed with %s"
              .formatted(
                  resource.getKind(),
                  resource.getMetadata().getNamespace(),
                  resource.getMetadata().getName(),
                  failure.get()));
    }
  }

  /**
   * Ends all replicas of the operator at once as a power cut does: by SIGKILL, which no program can
   * act on. Where their processes are not on this machine, the pods are deleted without grace.
   */
  static void killOperator() {
    kill("operator");
  }

  /** As above, any of our own processes. */
  static void kill(String component) {
    for (Pod pod : systemPods(component)) {
      var processes = Processes.ofPod(pod.getMetadata().getUid());
      if (processes.isEmpty()) {
        CLIENT.pods().resource(pod).withGracePeriod(0).delete();
      } else {
        processes.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  /** A container that dies often is started later and later: new pods begin without that burden. */
  static void replaceKilledOperators() {
    var tired =
        operatorPods().stream()
            .filter(
                pod ->
                    pod.getStatus().getContainerStatuses().stream()
                        .anyMatch(container -> container.getRestartCount() > 0))
            .toList();
    tired.forEach(pod -> CLIENT.pods().resource(pod).delete());
    await().until(() -> tired.stream().allMatch(pod -> CLIENT.pods().resource(pod).get() == null));
  }

  /** Deletes an object, if it exists, and waits until it is gone. */
  static void delete(Resource<?> resource) {
    resource.delete();
    await().until(() -> resource.get() == null);
  }

  static void awaitVolumesDeleted(Predicate<String> namespace) {
    await()
        .alias("the volumes are deleted")
        .until(
            () ->
                CLIENT.persistentVolumes().list().getItems().stream()
                    .map(volume -> volume.getSpec().getClaimRef())
                    .noneMatch(claim -> claim != null && namespace.test(claim.getNamespace())));
  }

  static List<Pod> operatorPods() {
    return systemPods("operator");
  }

  static List<Pod> systemPods(String component) {
    return CLIENT
        .pods()
        .inNamespace(SYSTEM)
        .withLabel("app.kubernetes.io/component", component)
        .list()
        .getItems();
  }

  static void awaitDeployment(String name) {
    await()
        .until(
            () -> {
              var deployment = CLIENT.apps().deployments().inNamespace(SYSTEM).withName(name).get();
              var status = deployment.getStatus();
              // Right after a change, the old pods alone are as many as are wanted, and ready.
              return deployment.getMetadata().getGeneration().equals(status.getObservedGeneration())
                  && Stream.of(
                          status.getReplicas(),
                          status.getUpdatedReplicas(),
                          status.getReadyReplicas())
                      .allMatch(deployment.getSpec().getReplicas()::equals);
            });
  }

  private static KubernetesClient connect() {
    String file = System.getenv("KUBECONFIG");
    if (file == null) {
      throw new IllegalStateException(
          "the end to end tests need KUBECONFIG: run ./mandala up, then ./mandala test --only"
              + " NAME");
    }
    return new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(new File(file))).build();
  }
}
