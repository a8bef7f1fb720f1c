package network.mandala.tenant.service.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.text.PlainText;

/**
 * Connects streams to a command in a pod.
 *
 * @param pod null for the agent's newest ready one
 */
public record CommandPipe(ProjectApi project, String agent, String pod) {
  /** Each full buffer may become a request. */
  private static final int BUFFER_BYTES = 256 << 10;

  private static final int MAX_ERROR_CHARACTERS = 8000;

  /** Writes a command's standard input. */
  public interface Input {
    Input NONE = _ -> {};

    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Streams in constant memory. Returns the end of the command's standard error, or fails with it
   * unless the command exits with 0.
   */
  public String run(List<String> command, Input input, OutputStream output) throws IOException {
    try (var session =
        new SupervisedSession(
            command, words -> project.api().exec(project.name(), agent, pod, words, false))) {
      var inputFailure = new AtomicReference<IOException>();
      Thread.ofVirtual()
          .start(
              () -> {
                try {
                  var out = new BufferedOutputStream(new SessionInput(session), BUFFER_BYTES);
                  input.writeTo(out);
                  out.flush();
                  session.endInput();
                } catch (ClosedChannelException _) {
                  // The command's end says why.
                } catch (IOException e) {
                  inputFailure.set(e);
                } catch (RuntimeException e) {
                  inputFailure.set(
                      new IOException(
                          Objects.toString(e.getMessage(), e.getClass().getSimpleName()), e));
                }
              });
      return receive(session, output, inputFailure);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** The same for a command without input, whose output may be large. */
  public String download(List<String> command, OutputStream output) throws IOException {
    try (var confirmed = new ConfirmedOutput(output)) {
      var errors = run(ConfirmedOutput.command(command), confirmed::confirm, confirmed);
      if (!confirmed.isWhole()) {
        throw new IOException("the connection was cut off before the end of the data");
      }
      return errors;
    }
  }

  private static String receive(
      ExecSession session, OutputStream output, AtomicReference<IOException> inputFailure)
      throws IOException, InterruptedException {
    var errors = new StringBuilder();
    while (inputFailure.get() == null) {
      switch (session.next(Duration.ofSeconds(1)).orElse(null)) {
        case null -> {}
        case ExecEvent.Output bytes -> output.write(bytes.bytes());
        case ExecEvent.Errors bytes ->
            errors
                .append(new String(bytes.bytes(), UTF_8))
                .delete(0, Math.max(0, errors.length() - MAX_ERROR_CHARACTERS));
        case ExecEvent.Ended ended when ended.exitCode() == 0 -> {
          return PlainText.lines(errors.toString().strip());
        }
        case ExecEvent.Ended ended ->
            throw new IOException(
                errors.isEmpty()
                    ? "it was cut off with exit code " + ended.exitCode()
                    : PlainText.lines(errors.toString().strip()));
        case ExecEvent.NotStarted _ -> throw new IOException("the image has no /bin/sh");
        case ExecEvent.Stopped stopped -> throw new IOException("it was cut off: " + stopped.why());
        case ExecEvent.Lost lost ->
            throw new IOException("the connection was cut off: " + lost.why());
      }
    }
    throw inputFailure.get();
  }
}
