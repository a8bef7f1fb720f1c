package network.mandala.admin.install;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import network.mandala.terminal.Failure;

/**
 * Tells of images that the installation's pods cannot pull, of which Helm only says that its time
 * ran out. The step goes on, since the kubelet tries again and the provider may mend the cause.
 */
record PullWatch(KubernetesClient client, Consumer<String> progress) {
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** Tells of each image once while the step runs. If the step fails, that becomes the reason. */
  void during(Runnable step) {
    var watcher = Thread.ofVirtual().name("image-pulls").start(this::watch);
    try {
      step.run();
    } catch (Failure e) {
      throw failures().stream()
          .findFirst()
          .map(pull -> new Failure(pull.sentence() + ". Then run this again", e))
          .orElse(e);
    } finally {
      watcher.interrupt();
    }
  }

  private void watch() {
    var told = new HashSet<String>();
    try {
      while (true) {
        failures().stream()
            .filter(pull -> told.add(pull.image()))
            .forEach(pull -> progress.accept("warning: " + pull.sentence()));
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private List<PullFailure> failures() {
    try {
      return client
          .pods()
          .inAnyNamespace()
          .withField("status.phase", "Pending")
          .list()
          .getItems()
          .stream()
          .filter(PullWatch::isOurs)
          .flatMap(pod -> PullFailure.of(pod).stream())
          .toList();
    } catch (KubernetesClientException e) {
      return List.of(); // the step itself reports a cluster that does not answer
    }
  }

  private static boolean isOurs(Pod pod) {
    var namespace = pod.getMetadata().getNamespace();
    return namespace.equals(HelmRelease.NAMESPACE) || namespace.startsWith("mandala-preflight-");
  }
}
