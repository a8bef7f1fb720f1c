package network.mandala.tenant.service.exec;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.api.exec.TerminalSize;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a command through the API server. Closing stops it, by terminal hangup or by signal. */
public final class PodSession implements ExecSession {
  private static final Logger log = LoggerFactory.getLogger(PodSession.class);
  private static final Duration START = Duration.ofSeconds(30);
  private static final Duration END = Duration.ofSeconds(10);

  private final KubernetesClient client;
  private final PodCommand command;
  private final PodChannels channels;

  /** Events read ahead. */
  private final Deque<ExecEvent> early = new ArrayDeque<>();

  private volatile PodProcess process;
  private volatile boolean over;
  private final AtomicBoolean closed = new AtomicBoolean();

  private PodSession(KubernetesClient client, PodCommand command, PodChannels channels) {
    this.client = client;
    this.command = command;
    this.channels = channels;
  }

  /**
   * Starts it.
   *
   * @throws KubernetesClientException if the API server refuses or does not answer
   */
  public static PodSession start(KubernetesClient client, PodCommand command) {
    if (command.tty()) {
      return new PodSession(client, command, PodChannels.open(client, command));
    }
    var session =
        new PodSession(
            client,
            command,
            PodChannels.open(client, command.with(PodProcess.saying(command.words()))));
    try {
      if (session.hasShell()) {
        return session;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      session.close();
      throw new KubernetesClientException("interrupted", e);
    }
    session.channels.close();
    return new PodSession(client, command, PodChannels.open(client, command));
  }

  /** Reads until the PID arrives. */
  private boolean hasShell() throws InterruptedException {
    long end = System.nanoTime() + START.toNanos();
    while (System.nanoTime() - end < 0) {
      var event = channels.next(START);
      if (event.isEmpty()) {
        break;
      }
      if (event.get() instanceof ExecEvent.NotStarted) {
        return false;
      }
      if (event.get() instanceof ExecEvent.Errors errors) {
        process = PodProcess.parse(errors.bytes()).orElse(null);
        if (process != null && process.rest().length > 0) {
          early.add(new ExecEvent.Errors(process.rest()));
        }
        return true;
      }
      early.add(event.get());
      if (event.get() instanceof ExecEvent.Last) {
        return true;
      }
    }
    throw new KubernetesClientException("the pod does not answer");
  }

  @Override
  public Optional<ExecEvent> next(Duration patience) throws InterruptedException {
    if (over) {
      throw new IllegalStateException("the command has ended");
    }
    var event = early.isEmpty() ? channels.next(patience) : Optional.of(early.remove());
    over = event.isPresent() && event.get() instanceof ExecEvent.Last;
    return event;
  }

  @Override
  public boolean write(byte[] bytes, int length) {
    return channels.write(bytes, length);
  }

  @Override
  public void endInput() {
    channels.endInput();
  }

  @Override
  public void resize(TerminalSize size) {
    channels.resize(size);
  }

  /** Stops the process first, because the reader may close the client once the connection ends. */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    if (!over && process != null) {
      endProcess();
    }
    channels.close();
  }

  /** Sends a termination signal, and kills it some seconds later in the background. */
  private void endProcess() {
    try (var ending = PodChannels.open(client, command.with(process.end()))) {
      ending.next(END);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (KubernetesClientException e) {
      log.warn(
          "A command in pod {} was abandoned and may still be running: {}",
          command.pod().getMetadata().getName(),
          e.getMessage());
    }
  }
}
