package network.mandala.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodProblemTest {
  @ParameterizedTest
  @ValueSource(strings = {"CrashLoopBackOff", "ContainerCreating", "PodInitializing"})
  void aRestartingContainerIsExplainedByItsLastExit(String reason) {
    assertThat(PodProblem.of(waitingAfterExit(reason)))
        .contains(new PodProblem.Exited(3, "Error", "", 0, false));
  }

  @Test
  void whatBlocksTheNextStartTakesPrecedenceOverTheLastExit() {
    assertThat(PodProblem.of(waitingAfterExit("ImagePullBackOff")))
        .contains(new PodProblem.ImagePullFailed("not found."));
    assertThat(PodProblem.of(waitingAfterExit("CreateContainerConfigError")))
        .contains(new PodProblem.Misconfigured("not found."));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CreateContainerConfigError | failed to sync secret cache: timed out waiting for the condition
          CreateContainerConfigError | failed to sync configmap cache: timed out waiting for the condition
          CreateContainerConfigError | services have not yet been read at least once, cannot construct envvars
          CreateContainerConfigError | object "shop"/"keys" not registered
          CreateContainerError       | context deadline exceeded
          CreateContainerError       | failed to reserve container name "agent_0": name "agent_0" is reserved for "6a37"
          RunContainerError          | rpc error: code = Unavailable desc = error reading from server: EOF
          ErrImagePull               | pull QPS exceeded
          ErrImagePull               | failed to resolve reference: unexpected status from HEAD request: 503 Service Unavailable
          ErrImagePull               | failed to copy: unexpected EOF
          ImagePullBackOff           | Back-off pulling image "shop:1": ErrImagePull: context canceled
          """)
  void whatTheKubeletRetriesIsNotThePodsFault(String reason, String message) {
    var status = new ContainerStatusBuilder().withNewState().withNewWaiting(message, reason);

    assertThat(PodProblem.of(status.endState().build()))
        .contains(new PodProblem.NodeError(message + "."));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NodeError       | image "r.example/p/a:1": failed to authorize: failed to fetch anonymous token: 401 Unauthorized
          NodeError       | image "r.example/p/a:1": failed to authorize: failed to fetch oauth token: 401 Unauthorized
          NodeError       | image "r.example/p/a:1": failed to do request: dial tcp 192.0.2.1:443: connect: connection refused
          NodeError       | image "r.example/p/a:1": failed to do request: dial tcp 192.0.2.1:443: i/o timeout
          NodeError       | image "r.example/p/a:1": failed to do request: net/http: TLS handshake timeout
          NodeError       | image "r.example/p/a:1": failed to do request: x509: certificate signed by unknown authority
          NodeError       | Back-off pulling image "r.example/p/a:1": ErrImagePull: failed to fetch anonymous token
          NodeError       | initializing source docker://r.example/p/a:1: unable to retrieve auth token: invalid username/password
          NodeError       | image "r.example/p/a:1": http: server gave HTTP response to HTTPS client
          ImagePullFailed | image "r.example/p/a:1": r.example/p/a:1: not found
          ImagePullFailed | image "r.example/p/a:x509": r.example/p/a:x509: not found
          ImagePullFailed | image "r.example/q/a:1": pull access denied: server message: insufficient_scope: authorization failed
          ImagePullFailed | image "ghcr.io/p/a:1": failed to authorize: failed to fetch anonymous token: 401 Unauthorized
          ImagePullFailed | image "ghcr.io/r.example/a:1": failed to authorize: failed to fetch anonymous token: 401 Unauthorized
          ImagePullFailed | image "other.example/p/a:1": failed to authorize: failed to fetch anonymous token: 401 Unauthorized
          ImagePullFailed | image "r.example:5000/p/a:1": failed to do request: dial tcp 192.0.2.1:5000: connect: connection refused
          """)
  void failingToReachOrSignInToTheOwnRegistryIsANodeError(String problem, String message) {
    var found = new PodProblem.ImagePullFailed(message).givenOwnRegistry("r.example");

    assertThat(found.getClass().getSimpleName()).isEqualTo(problem);
  }

  @ParameterizedTest
  @CsvSource({
    "Unknown,                '',                        NodeError",
    "ContainerStatusUnknown, could not be located,      NodeError",
    "StartError,             context canceled,          NodeError",
    "StartError,             no such file or directory, Exited",
    "Error,                  context deadline exceeded, Exited",
  })
  void onlyAnExitOfTheProgramItselfIsACrash(String reason, String message, String problem) {
    var status = waitingAfterExit("CrashLoopBackOff");
    status.getLastState().getTerminated().setReason(reason);
    status.getLastState().getTerminated().setMessage(message);

    assertThat(PodProblem.of(status).orElseThrow().getClass().getSimpleName()).isEqualTo(problem);
  }

  @Test
  void aContainerThatRunsAgainAfterARestartOfItsNodeIsJustStarting() {
    var status = waitingAfterExit("");
    status.setState(new ContainerStateBuilder().withNewRunning().endRunning().build());
    status.getLastState().getTerminated().setReason("Unknown");

    assertThat(PodProblem.of(status)).contains(new PodProblem.NotReady(null, false));
  }

  @ParameterizedTest
  @CsvSource({"Running, true", "Failed, false", "Succeeded, false"})
  void aPodThatHasBeenReplacedExplainsNothing(String phase, boolean explains) {
    var container = waitingAfterExit("CrashLoopBackOff");
    container.setName("server");
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .endMetadata()
            .withNewStatus()
            .withPhase(phase)
            .withContainerStatuses(container)
            .endStatus()
            .build();

    assertThat(PodProblem.of(pod, "server").isPresent()).isEqualTo(explains);
  }

  private static ContainerStatus waitingAfterExit(String reason) {
    return new ContainerStatusBuilder()
        .withNewState()
        .withNewWaiting("not found", reason)
        .endState()
        .withNewLastState()
        .withNewTerminated()
        .withExitCode(3)
        .endTerminated()
        .endLastState()
        .build();
  }
}
