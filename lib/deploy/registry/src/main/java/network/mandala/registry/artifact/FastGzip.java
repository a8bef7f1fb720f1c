package network.mandala.registry.artifact;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** For what is sent a short way, and is mostly files that are compressed already. */
public final class FastGzip extends GZIPOutputStream {
  private static final int BUFFER_BYTES = 64 * 1024;

  public FastGzip(OutputStream out) throws IOException {
    super(out, BUFFER_BYTES);
    def.setLevel(Deflater.BEST_SPEED);
  }
}
