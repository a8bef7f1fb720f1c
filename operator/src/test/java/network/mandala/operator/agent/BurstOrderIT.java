package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.testing.ApiServer;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.Writes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** One thread reconciles, and is held until all is queued, so the order depends on no timing. */
class BurstOrderIT {
  @RegisterExtension static final ApiServer api = ApiServer.alone();

  private static final String SPEC = "source: {image: a}";
  private static final String ROLLED_OUT =
      """
      {"status": {"observedGeneration": 1, "replicas": 1, "updatedReplicas": 1, "readyReplicas": 1,
        "availableReplicas": 1, "conditions": [{"type": "Available", "status": "True"}]}}
      """;

  private final CompletableFuture<Void> held = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final Writes writes =
      Writes.heldBy(
          path -> {
            if (path.endsWith("/agents/held")) {
              held.complete(null);
              released.join();
            }
          });

  @Test
  void aReadyPodIsReportedBeforeTheAgentsThatWereQueuedEarlierAreCreated(@TempDir Path folder) {
    var settings = Map.of("MANDALA_CONFIG_RECONCILE_THREADS", "1");
    try (var operator = TestOperator.start(api, folder, settings, writes)) {
      var tenant = Tenant.withProject(api.client(), "burst");
      tenant.apply("early", SPEC);
      tenant.awaitReason("early", AgentReason.ROLLING_OUT);
      operator.awaitIdle("Agent");
      try {
        tenant.apply("held", SPEC);
        await().until(held::isDone);
        List.of("late-1", "late-2", "late-3").forEach(name -> tenant.apply(name, SPEC));
        await().until(() -> queued(operator) >= 3);
        api.client()
            .apps()
            .deployments()
            .inNamespace(tenant.namespace())
            .withName("early")
            .subresource("status")
            .patch(PatchContext.of(PatchType.JSON_MERGE), ROLLED_OUT);
        await().until(() -> hasCachedTheRollout(operator) && queued(operator) == 4);
      } finally {
        released.complete(null);
      }

      tenant.awaitReason("early", AgentReason.RUNNING);

      assertThat(writes.seen().stream().dropWhile(write -> !write.endsWith("/agents/held")))
          .filteredOn(write -> write.matches(".*/agents/(early|late).*"))
          .first()
          .asString()
          .endsWith("/agents/early/status");
    }
  }

  private static boolean hasCachedTheRollout(TestOperator operator) {
    return operator.process().cachedResources().stream()
        .anyMatch(it -> it instanceof Deployment live && LiveDeployment.isRolledOut(live));
  }

  private static double queued(TestOperator operator) {
    return operator.metric("mandala_reconcile_queued{kind=\"Agent\"");
  }
}
