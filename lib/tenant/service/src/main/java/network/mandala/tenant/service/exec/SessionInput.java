package network.mandala.tenant.service.exec;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import network.mandala.tenant.api.exec.ExecSession;

/**
 * A command's standard input. One write is on its way while the caller reads and compresses the
 * next, so a failure shows only at the next write or flush. For one thread.
 */
final class SessionInput extends OutputStream {
  private final ExecSession session;
  private CompletableFuture<Boolean> lastWrite = CompletableFuture.completedFuture(true);

  SessionInput(ExecSession session) {
    this.session = session;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value});
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    var copy = Arrays.copyOfRange(bytes, offset, offset + length);
    flush();
    lastWrite =
        CompletableFuture.supplyAsync(
            () -> session.write(copy, length), Thread::startVirtualThread);
  }

  /**
   * Waits until the command has taken all that was written.
   *
   * @throws ClosedChannelException if it has ended instead
   */
  @Override
  public void flush() throws IOException {
    try {
      if (!lastWrite.join()) {
        throw new ClosedChannelException();
      }
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
