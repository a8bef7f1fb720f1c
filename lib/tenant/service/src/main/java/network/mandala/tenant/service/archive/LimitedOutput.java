package network.mandala.tenant.service.archive;

import java.io.IOException;
import java.io.OutputStream;

/** For an answer that is kept in memory: a tenant can make a pod print anything. */
final class LimitedOutput extends OutputStream {
  private final OutputStream out;
  private final long maxBytes;
  private long count;

  LimitedOutput(OutputStream out, long maxBytes) {
    this.out = out;
    this.maxBytes = maxBytes;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    count += length;
    if (count > maxBytes) {
      throw new IOException("a one-off pod answered with more than %d bytes".formatted(maxBytes));
    }
    out.write(bytes, offset, length);
  }
}
