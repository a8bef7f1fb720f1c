package network.mandala.admin.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.terminal.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PullWatchIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();

  @Test
  void namesThePodAndTheImageWhileTheStepRunsAndWhenItFails() {
    addWaitingPod("pulls-of-others", "foreign", "ErrImagePull");
    addWaitingPod("mandala-preflight-pulls", "creating", "ContainerCreating");
    addWaitingPod("mandala-preflight-pulls", "stuck", "ImagePullBackOff");
    var said = new CopyOnWriteArrayList<String>();
    Runnable step =
        () -> {
          await().atMost(Duration.ofMinutes(1)).until(() -> !said.isEmpty());
          throw new Failure("context deadline exceeded");
        };

    var reason =
        "pod mandala-preflight-pulls/stuck cannot pull the image example.com/stuck:1 (no such host)";
    assertThatThrownBy(() -> new PullWatch(API.client(), said::add).during(step))
        .hasMessageStartingWith(reason);
    assertThat(said).singleElement().asString().contains(reason, "--image-import");
  }

  private static void addWaitingPod(String namespace, String name, String reason) {
    var client = API.client();
    var image = "example.com/" + name + ":1";
    client.resource(TestResources.namespace(namespace)).serverSideApply();
    client
        .resource(
            new ServiceAccountBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("default")
                .endMetadata()
                .build())
        .serverSideApply();
    var pod =
        client
            .resource(
                new PodBuilder()
                    .withNewMetadata()
                    .withNamespace(namespace)
                    .withName(name)
                    .endMetadata()
                    .withNewSpec()
                    .addNewContainer()
                    .withName("main")
                    .withImage(image)
                    .endContainer()
                    .endSpec()
                    .build())
            .create();
    pod.getStatus()
        .getContainerStatuses()
        .add(
            new ContainerStatusBuilder()
                .withName("main")
                .withImage(image)
                .withNewState()
                .withNewWaiting("no such host", reason)
                .endState()
                .build());
    client.resource(pod).updateStatus();
  }
}
