package network.mandala.admin.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.mandala.cli.console.Failure;
import network.mandala.kubernetes.exec.ExecEvent;
import network.mandala.kubernetes.exec.ExecSession;
import network.mandala.kubernetes.exec.PodCommand;
import network.mandala.kubernetes.exec.PodSession;

/** A pod that runs scripts with their input and output streamed. Closing deletes it. */
record HelperPod(KubernetesClient client, Pod pod) implements AutoCloseable {
  private static final Duration SILENCE = Duration.ofMinutes(10);
  private static final int START_MINUTES = 5;
  private static final int SHOWN_CHARACTERS = 300;

  /** Creates the pod and waits until it runs. */
  static HelperPod start(KubernetesClient client, Pod desired) {
    var pod = new HelperPod(client, client.resource(desired).create());
    try {
      pod.awaitRunning();
      return pod;
    } catch (RuntimeException e) {
      pod.close();
      throw e;
    }
  }

  private void awaitRunning() {
    try {
      client.resource(pod).waitUntilReady(START_MINUTES, TimeUnit.MINUTES);
    } catch (KubernetesClientTimeoutException e) {
      throw new Failure(
          "pod %s did not start: see kubectl -n %s get events"
              .formatted(pod.getMetadata().getName(), pod.getMetadata().getNamespace()),
          e);
    }
  }

  /** Returns the exit code, which is 0 or {@code tolerated}. Any other is a failure. */
  int run(String script, InputStream in, OutputStream out, int tolerated)
      throws IOException, InterruptedException {
    try (var session =
        PodSession.start(client, new PodCommand(pod, List.of("sh", "-c", script), false))) {
      var input = Thread.ofVirtual().start(() -> feed(in, session));
      try {
        var errors = new StringBuilder();
        while (true) {
          switch (session.next(SILENCE).orElse(null)) {
            case null -> requireProgress(input);
            case ExecEvent.Output output -> out.write(output.bytes());
            case ExecEvent.Errors said -> {
              errors.append(new String(said.bytes(), StandardCharsets.UTF_8));
              errors.setLength(Math.min(errors.length(), SHOWN_CHARACTERS));
            }
            case ExecEvent.Ended(int code) when code == 0 || code == tolerated -> {
              return code;
            }
            case ExecEvent.Last last ->
                // File names are the tenant's text, and must not control the provider's terminal.
                throw new Failure(
                    "copying ended with exit code %d: %s"
                        .formatted(
                            last.exitCode(),
                            errors.toString().replaceAll("\\p{Cc}+", " ").strip()));
          }
        }
      } finally {
        input.interrupt();
      }
    }
  }

  private static void requireProgress(Thread input) {
    if (!input.isAlive()) {
      throw new Failure("copying made no progress for %d minutes".formatted(SILENCE.toMinutes()));
    }
  }

  private static void feed(InputStream in, ExecSession session) {
    var buffer = new byte[64 << 10];
    try {
      int length = in.read(buffer);
      while (length >= 0 && session.write(buffer, length)) {
        length = in.read(buffer);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      session.endInput();
    }
  }

  @Override
  public void close() {
    client.resource(pod).delete();
  }
}
