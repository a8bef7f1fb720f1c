package network.mandala.registry;

import java.io.InputStream;
import org.apache.commons.io.input.ProxyInputStream;

/** Reports what is read from it. */
public final class CountedStream extends ProxyInputStream {
  private final long total;
  private final Progress progress;
  private long done;

  public CountedStream(InputStream in, long total, Progress progress) {
    super(in);
    this.total = total;
    this.progress = progress;
  }

  @Override
  protected void afterRead(int read) {
    if (read > 0) {
      done += read;
      progress.moved(done, total);
    }
  }
}
