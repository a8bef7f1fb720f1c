package network.mandala.admin.rotation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.Programs;
import network.mandala.http.Json;

/** The chart, installed by Helm on an API server without nodes. Rollouts are played. */
final class InstalledChart implements AutoCloseable {
  static final String NAMESPACE = "mandala-system";

  /** A Deployment for each time that it was restarted. */
  final List<String> restarts = new CopyOnWriteArrayList<>();

  private final ApiServer api;
  private final SharedIndexInformer<Deployment> controller;
  private volatile boolean stalled;

  InstalledChart(ApiServer api) throws IOException, InterruptedException {
    this.api = api;
    upgrade();
    controller =
        api.client()
            .apps()
            .deployments()
            .inNamespace(NAMESPACE)
            .inform(
                new ResourceEventHandler<>() {
                  @Override
                  public void onAdd(Deployment added) {}

                  @Override
                  public void onUpdate(Deployment before, Deployment after) {
                    if (!before.getSpec().equals(after.getSpec())) {
                      restarts.add(after.getMetadata().getName());
                      if (!stalled) {
                        rollOut(after);
                      }
                    }
                  }

                  @Override
                  public void onDelete(Deployment deleted, boolean stateUnknown) {}
                });
  }

  void upgrade() throws IOException, InterruptedException {
    var command = new ArrayList<String>();
    command.add(Programs.findOptional("helm").map(Path::toString).orElse("helm"));
    command.addAll(List.of("upgrade", "--install", "mandala", "../../charts/mandala"));
    command.addAll(List.of("--namespace", NAMESPACE, "--create-namespace"));
    command.addAll(List.of("--kubeconfig", api.kubeconfig().toString(), "--set"));
    command.add(
        "domain=agents.example.com,crds.install=false,images.prefix=registry.example.com/m,images.tag=v1,"
            + "gateway.enabled=true,network.enabled=true,bridge.payments.prefixLife=1s,"
            + "billing.prometheus.url=http://prometheus.example.com");
    var helm = new ProcessBuilder(command).redirectErrorStream(true).start();
    var said = new String(helm.getInputStream().readAllBytes(), UTF_8);
    assertThat(helm.waitFor()).as(said).isZero();
  }

  /** No rollout finishes, until {@link #resume}. */
  void stall() {
    stalled = true;
  }

  void resume() {
    stalled = false;
    deployments().forEach(this::rollOut);
  }

  Map<String, String> data(Key key) {
    return new KeySecret(
            api.client().secrets().inNamespace(NAMESPACE).withName(key.secret).require())
        .data();
  }

  void patch(Key key, Map<String, ?> change) {
    api.client()
        .secrets()
        .inNamespace(NAMESPACE)
        .withName(key.secret)
        .patch(PatchContext.of(PatchType.JSON_MERGE), new String(Json.bytes(change), UTF_8));
  }

  private Collection<Deployment> deployments() {
    return api.client().apps().deployments().inNamespace(NAMESPACE).list().getItems();
  }

  private void rollOut(Deployment deployment) {
    api.client()
        .apps()
        .deployments()
        .inNamespace(NAMESPACE)
        .withName(deployment.getMetadata().getName())
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
            {"status": {"observedGeneration": %d, "replicas": %d, "updatedReplicas": %2$d,
              "readyReplicas": %2$d, "availableReplicas": %2$d}}
            """
                .formatted(
                    deployment.getMetadata().getGeneration(), deployment.getSpec().getReplicas()));
  }

  @Override
  public void close() {
    controller.close();
  }
}
