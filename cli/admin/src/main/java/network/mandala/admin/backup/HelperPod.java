package network.mandala.admin.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.mandala.kubernetes.LostNodes;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.service.exec.ConfirmedOutput;
import network.mandala.tenant.service.exec.PodCommand;
import network.mandala.tenant.service.exec.PodSession;
import network.mandala.tenant.service.exec.SupervisedSession;
import network.mandala.terminal.Failure;
import network.mandala.text.PlainText;

/** A pod that runs scripts with their input and output streamed. Closing deletes it. */
record HelperPod(KubernetesClient client, Pod pod) implements AutoCloseable {
  private static final Duration SILENCE = Duration.ofMinutes(10);
  private static final int START_MINUTES = 5;
  private static final int KEPT_CHARACTERS = 2000;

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

  /** Whether this failure of {@link #start} means that the pod was awaited in vain. */
  static boolean didNotStart(Failure failure) {
    return failure.getCause() instanceof KubernetesClientTimeoutException;
  }

  private void awaitRunning() {
    try {
      var seen =
          client
              .resource(pod)
              .waitUntilCondition(
                  now -> now != null && (Readiness.isPodReady(now) || isStranded(now)),
                  START_MINUTES,
                  TimeUnit.MINUTES);
      if (isStranded(seen)) {
        throw new Failure("the node with its volume is unreachable, drained or tainted");
      }
    } catch (KubernetesClientTimeoutException e) {
      throw new Failure(
          "pod %s did not start: see kubectl -n %s get events"
              .formatted(pod.getMetadata().getName(), pod.getMetadata().getNamespace()),
          e);
    }
  }

  private static boolean isStranded(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .filter(condition -> "Unschedulable".equals(condition.getReason()))
        .map(condition -> String.valueOf(condition.getMessage()))
        .filter(LostNodes::strandsVolume)
        // Without such a node, an autoscaler may be about to add one in the volume's zone.
        .anyMatch(why -> why.contains("untolerated taint") || why.contains("were unschedulable"));
  }

  /** For a script without input. Fails unless its whole output has arrived. */
  void run(String script, OutputStream out) throws IOException, InterruptedException {
    download(script, out, () -> SILENCE);
  }

  /** As above, within the limit's time. Returns the start of the standard error. */
  String run(String script, OutputStream out, CopyLimit limit)
      throws IOException, InterruptedException {
    return download(script, out, limit::requireTimeLeft);
  }

  /** For a script that reads its input to the end. */
  void run(String script, InputStream in) throws IOException, InterruptedException {
    try (var session = session(List.of("sh", "-c", script))) {
      var input = Thread.ofVirtual().start(() -> feed(in, session));
      try {
        receive(session, _ -> {}, () -> SILENCE, input::isAlive);
      } finally {
        input.interrupt();
      }
    }
  }

  private String download(String script, OutputStream out, Supplier<Duration> timeLeft)
      throws IOException, InterruptedException {
    try (var confirmed = new ConfirmedOutput(out);
        var session = session(ConfirmedOutput.command(List.of("sh", "-c", script)))) {
      Output output =
          bytes -> {
            confirmed.write(bytes);
            if (confirmed.isWhole()) {
              session.endInput();
            }
          };
      var errors = receive(session, output, timeLeft, () -> false);
      if (!confirmed.isWhole()) {
        throw new Failure("the connection was cut off before the end of the data");
      }
      return errors;
    }
  }

  private ExecSession session(List<String> command) {
    return new SupervisedSession(
        command, words -> PodSession.start(client, new PodCommand(pod, words, false)));
  }

  private interface Output {
    void write(byte[] bytes) throws IOException;
  }

  /**
   * Fails unless the script exits with 0.
   *
   * @param timeLeft throws if there is none
   * @param isSending whether input is still being sent, which excuses the script's silence
   */
  private static String receive(
      ExecSession session, Output out, Supplier<Duration> timeLeft, BooleanSupplier isSending)
      throws IOException, InterruptedException {
    var errors = new StringBuilder();
    while (true) {
      var left = timeLeft.get();
      boolean endsSooner = left.compareTo(SILENCE) < 0;
      switch (session.next(endsSooner ? left : SILENCE).orElse(null)) {
        case null -> {
          if (!endsSooner && !isSending.getAsBoolean()) {
            throw new Failure(
                "copying made no progress for %d minutes".formatted(SILENCE.toMinutes()));
          }
        }
        case ExecEvent.Output output -> out.write(output.bytes());
        case ExecEvent.Errors said -> {
          errors.append(new String(said.bytes(), StandardCharsets.UTF_8));
          errors.setLength(Math.min(errors.length(), KEPT_CHARACTERS));
        }
        case ExecEvent.Ended(int code) when code == 0 -> {
          return errors.toString();
        }
        case ExecEvent.Lost(var why) -> throw new Failure("the connection was cut off: " + why);
        case ExecEvent.Last last ->
            // File names are the tenant's text, and must not control the provider's terminal.
            throw new Failure(
                "copying ended with exit code %d: %s"
                    .formatted(last.exitCode(), PlainText.excerpt(errors.toString()).strip()));
      }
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
