package network.mandala.cli.exec;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.terminal.AtExit;
import network.mandala.terminal.Failure;
import sun.misc.Signal;

/** Hands on what a person types, and shows what comes, until the command ends. */
public final class StreamCopier {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Large, as each piece may become a request. */
  private static final int BUFFER = 256 << 10;

  private final InputStream in;
  private final PrintStream out;
  private final PrintStream err;

  StreamCopier(InputStream in, PrintStream out, PrintStream err) {
    this.in = in;
    this.out = out;
    this.err = err;
  }

  /** With the streams of this process. */
  public static StreamCopier ofProcess() {
    return new StreamCopier(System.in, System.out, System.err);
  }

  /** Whether a person sits there, who wants a terminal at the other side too. */
  public static boolean hasTerminal() {
    return LocalTerminal.isThere();
  }

  /** Until it ends, on a terminal of its own; the local one may be none. */
  public ExecEvent.Last onTerminal(ExecSession session) {
    var local = LocalTerminal.raw();
    if (local.isEmpty()) {
      return plain(session);
    }
    try (var terminal = local.get()) {
      Runnable resize = () -> terminal.size().ifPresent(session::resize);
      resize.run();
      Signal.handle(new Signal("WINCH"), signal -> resize.run());
      return plain(session);
    }
  }

  /** Until it ends; returns how. Ctrl-C ends it. */
  public ExecEvent.Last plain(ExecSession session) {
    try (var atExit = new AtExit(session::close)) {
      return exchange(session);
    }
  }

  private ExecEvent.Last exchange(ExecSession session) {
    // It may wait for somebody who types nothing more, and does not hold the process then.
    Thread.ofPlatform().daemon().name("input").start(() -> handOn(session));
    try {
      while (true) {
        switch (session.next(TIMEOUT).orElse(null)) {
          case ExecEvent.Output output -> write(out, output.bytes());
          case ExecEvent.Errors errors -> write(err, errors.bytes());
          case ExecEvent.Last last -> {
            return last;
          }
          case null -> {
            // It has nothing to say for a while.
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("interrupted while the command runs", e);
    }
  }

  private static void write(PrintStream stream, byte[] bytes) {
    stream.write(bytes, 0, bytes.length);
    stream.flush();
    if (stream.checkError()) {
      throw new Failure("the output was closed");
    }
  }

  private void handOn(ExecSession session) {
    var buffer = new byte[BUFFER];
    try {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        if (!session.write(buffer, read)) {
          return;
        }
      }
    } catch (IOException e) {
      // Nothing more can be read: as at its end.
    }
    session.endInput();
  }
}
