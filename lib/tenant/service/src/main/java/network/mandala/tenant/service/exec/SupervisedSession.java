package network.mandala.tenant.service.exec;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.api.exec.TerminalSize;

/**
 * One of Mandala's own commands, under a shell that reports its exit code and then reads the rest
 * of the input. Kubernetes' own report is not enough: containerd sends none while unread input is
 * waiting, and one that a closing connection loses arrives as success. Users' commands run without
 * this shell, because it would change their process group and show up in their searches.
 */
public final class SupervisedSession implements ExecSession {
  /**
   * The trap lets the shell reap a command that is being ended. Its own remarks are dropped. It
   * also reads on after a success, because a tunnel ends with 0 when its server stops reading.
   */
  private static final String SUPERVISE =
      """
      trap exit TERM
      exec 9>&2 2>/dev/null
      (exec "$@" 2>&9 9>&-)
      set -- "$?"
      printf '%s' "$1" >&9
      cat >/dev/null
      exit "$1"
      """
          .formatted(ExitNotice.FORMAT);

  private final ExecSession session;
  private final ExitNotice notice = new ExitNotice();
  private final Deque<ExecEvent> events = new ArrayDeque<>();
  private boolean isInputClosed;

  /** Starts the command, without a terminal, by the given way to a pod. */
  public SupervisedSession(List<String> command, Function<List<String>, ExecSession> exec) {
    session = exec.apply(wrap(command));
  }

  static List<String> wrap(List<String> command) {
    return Stream.concat(Stream.of("/bin/sh", "-c", SUPERVISE, "sh"), command.stream()).toList();
  }

  @Override
  public Optional<ExecEvent> next(Duration patience) throws InterruptedException {
    while (events.isEmpty()) {
      var event = session.next(patience);
      if (event.isEmpty()) {
        return event;
      }
      boolean wasRunning = !notice.hasArrived();
      events.addAll(notice.read(event.get()));
      if (wasRunning && notice.hasArrived()) {
        // A write may be under way, and the reader must not wait for it.
        Thread.ofVirtual().start(this::endInput);
      }
    }
    return Optional.of(events.remove());
  }

  @Override
  public synchronized boolean write(byte[] bytes, int length) {
    return !isInputClosed && session.write(bytes, length);
  }

  @Override
  public synchronized void endInput() {
    if (!isInputClosed) {
      isInputClosed = true;
      session.endInput();
    }
  }

  @Override
  public void resize(TerminalSize size) {
    session.resize(size);
  }

  @Override
  public void close() {
    session.close();
  }
}
