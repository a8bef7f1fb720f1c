package network.mandala.tenant.service.archive;

import java.io.IOException;
import java.io.OutputStream;

/** Encrypts a stream. Only {@link #finish} writes its end, so an abandoned one never opens. */
final class AgeOutput extends OutputStream {
  private final OutputStream out;
  private final AgePayload payload;
  private final byte[] chunk = new byte[AgePayload.CHUNK_BYTES];
  private int filled;
  private long index;

  AgeOutput(OutputStream out, AgeHeader header) throws IOException {
    this.out = out;
    this.payload = header.payload();
    out.write(header.bytes());
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      // A full chunk waits, because it may be the last.
      if (filled == chunk.length) {
        out.write(payload.seal(index++, false, chunk, filled));
        filled = 0;
      }
      int taken = Math.min(length - done, chunk.length - filled);
      System.arraycopy(bytes, offset + done, chunk, filled, taken);
      filled += taken;
      done += taken;
    }
  }

  void finish() throws IOException {
    out.write(payload.seal(index++, true, chunk, filled));
    out.flush();
  }
}
