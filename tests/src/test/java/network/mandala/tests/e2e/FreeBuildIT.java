package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A build whose pod is evicted, as it is when the provider drains the node. */
class FreeBuildIT {
  private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(5);

  /** The build lasts for several scrapes, so that its first attempt has a cost. */
  private static final String PACKAGE =
      """
      {"name": "drained", "scripts": {"build": "sleep 35 && echo measured && sleep 15"}}
      """;

  @RegisterExtension static final TestProject PROJECT = new TestProject("drained");

  @Test
  void anEvictedAttemptIsRepeatedAndItsCostComesBack(@TempDir Path folder) {
    Sources.answering(folder, "built after all");
    Sources.write(folder.resolve("package.json"), PACKAGE);
    var push =
        CompletableFuture.supplyAsync(
            () -> mandala("agent", "push", folder.toString(), "-p", PROJECT.name()),
            Thread::startVirtualThread);
    var attempt =
        TestCluster.await()
            .failFast(() -> assertThat(push).isNotDone())
            .until(FreeBuildIT::measuredBuilds, pods -> !pods.isEmpty())
            .getFirst();

    assertThat(TestCluster.client().pods().resource(attempt).evict()).isTrue();

    Web.awaitWords(push.join().ok(), "built after all");
    TestCluster.await()
        .pollInterval(BETWEEN_QUESTIONS)
        .untilAsserted(
            () ->
                assertThat(mandala("ledger", "entries", PROJECT.name(), "--kind=adjustment").ok())
                    .containsOnlyOnce(" is free")
                    .contains(attempt.getMetadata().getName()));
  }

  private static List<Pod> measuredBuilds() {
    var pods = TestCluster.client().pods().inNamespace(PROJECT.namespace());
    return pods.withLabel(LabelKeys.COMPONENT, PodLabels.COMPONENT_BUILD).list().getItems().stream()
        .filter(FreeBuildIT::runsTheBuildScript)
        .filter(
            pod -> pods.resource(pod).inContainer("dependencies").getLog().contains("\nmeasured"))
        .toList();
  }

  private static boolean runsTheBuildScript(Pod pod) {
    return pod.getStatus().getInitContainerStatuses().stream()
        .anyMatch(it -> it.getName().equals("dependencies") && it.getState().getRunning() != null);
  }
}
