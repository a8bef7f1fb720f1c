package network.mandala.tenant.api.exec;

import java.time.Duration;
import java.util.Optional;

/** A command in a pod. One thread reads events; another may write input. */
public interface ExecSession extends AutoCloseable {
  /** The next event; empty on timeout. */
  Optional<ExecEvent> next(Duration patience) throws InterruptedException;

  /**
   * Writes input, blocking until it is accepted.
   *
   * @return false if the input is closed
   */
  boolean write(byte[] bytes, int length);

  /** No more input comes. */
  void endInput();

  /** How large its terminal is from now on. */
  void resize(TerminalSize size);

  @Override
  void close();
}
