package network.mandala.scheduler.call;

import java.nio.charset.StandardCharsets;

/** The output of one call so far. */
public final class Transcript {
  /** The limit of a job's output. Leaves room for encoding within the 1 MiB of a Secret. */
  public static final int MAX_BYTES = 600_000;

  private final StringBuilder text = new StringBuilder();
  private int bytes;
  private long tokens;

  /**
   * @param earlier the output of earlier calls, which counts toward the limit
   */
  public Transcript(String earlier) {
    bytes = earlier.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Appends a token, unless that exceeds the limit. */
  public boolean add(String token) {
    bytes += token.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_BYTES) {
      return false;
    }
    text.append(token);
    tokens++;
    return true;
  }

  public long tokens() {
    return tokens;
  }

  public String text() {
    return text.toString();
  }
}
