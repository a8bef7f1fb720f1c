package network.mandala.tenant.service.exec;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * The output of a command that ends only when its reader has all of it. Kubernetes drops what a
 * slow reader has not taken when a command ends, and may still report success
 * (kubernetes/kubernetes#124571). So a shell prints a mark behind the output, and waits for a line
 * or the end of its input.
 */
public final class ConfirmedOutput extends OutputStream {
  private static final String MARK = "mandala: the output ends here";
  private static final byte[] MARK_BYTES = MARK.getBytes(US_ASCII);
  private static final String AWAIT_READER =
      "\"$@\" </dev/null || exit; printf %s \"$0\"; read -r line || true";

  private final OutputStream target;
  private final CountDownLatch mayEnd = new CountDownLatch(1);

  /** The last bytes, which are held back because they may be the mark. */
  private byte[] tail = {};

  public ConfirmedOutput(OutputStream target) {
    this.target = target;
  }

  public static List<String> command(List<String> words) {
    return Stream.concat(Stream.of("/bin/sh", "-c", AWAIT_READER, MARK), words.stream()).toList();
  }

  /** Writes the command's input, in another thread. */
  void confirm(OutputStream input) throws IOException {
    try {
      mayEnd.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    input.write('\n');
  }

  public boolean isWhole() {
    return Arrays.equals(tail, MARK_BYTES);
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value});
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    var all = Arrays.copyOf(tail, tail.length + length);
    System.arraycopy(bytes, offset, all, tail.length, length);
    int passed = Math.max(0, all.length - MARK_BYTES.length);
    target.write(all, 0, passed);
    tail = Arrays.copyOfRange(all, passed, all.length);
    if (isWhole()) {
      mayEnd.countDown();
    }
  }

  /** Leaves the target open. */
  @Override
  public void close() {
    mayEnd.countDown();
  }
}
