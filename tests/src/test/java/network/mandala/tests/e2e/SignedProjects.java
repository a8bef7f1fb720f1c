package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.bridge.project.ProjectReadiness;
import network.mandala.bridge.testing.RawClient;

/** Creates projects through {@code /api/v1}. */
final class SignedProjects {
  private SignedProjects() {}

  /**
   * Returns the project's ID. On a busy cluster, the bridge asks the client to repeat the request.
   */
  static String create(RawClient client, String json) {
    var created =
        TestCluster.await()
            .pollInterval(ProjectReadiness.RETRY_AFTER)
            .until(
                () -> client.send(client.post("/api/v1/project/create", json)),
                answer -> !isNotReadyYet(answer));
    assertThat(created.status()).as(created.toString()).isEqualTo(200);
    return created.body().path("projectId").asText();
  }

  private static boolean isNotReadyYet(RawClient.Answer answer) {
    return answer.status() == 503
        && answer.body().path("error").asText().contains("is not ready yet");
  }
}
