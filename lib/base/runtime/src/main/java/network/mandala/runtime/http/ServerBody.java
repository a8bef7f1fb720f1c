package network.mandala.runtime.http;

import io.helidon.http.media.ReadableEntity;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A body that is read from the connection. */
final class ServerBody implements Body {
  private static final Logger log = LoggerFactory.getLogger(ServerBody.class);

  /** The limit for draining a rejected body. */
  private static final long MAX_DROPPED = 64L << 20;

  private static final int CHUNK = 16 << 10;

  private final ReadableEntity entity;
  private final OptionalLong length;
  private final Duration time;
  private InputStream begun;
  private boolean ended;

  ServerBody(ReadableEntity entity, OptionalLong length, Duration time) {
    this.entity = entity;
    this.length = length;
    this.time = time;
  }

  @Override
  public byte[] bytes(int most) {
    if (!entity.hasEntity()) {
      return new byte[0];
    }
    ended = true; // this method drains what it rejects
    long end = System.nanoTime() + time.toNanos();
    try (var in = entity.inputStream()) {
      if (length.orElse(0) > most) {
        throw refused(in, most, length.getAsLong(), end);
      }
      var bytes = new ByteArrayOutputStream((int) Math.min(length.orElse(CHUNK), CHUNK));
      var chunk = new byte[CHUNK];
      for (int n = in.read(chunk); n >= 0; n = in.read(chunk)) {
        inTime(end);
        bytes.write(chunk, 0, n);
        if (bytes.size() > most) {
          throw refused(in, most, bytes.size(), end);
        }
      }
      return bytes.toByteArray();
    } catch (IOException | UncheckedIOException e) {
      throw Refusal.closing(400, "The body is incomplete");
    } catch (NumberFormatException e) {
      // Helidon throws this for an invalid chunk size.
      throw Refusal.closing(400, "The body has an invalid chunk size");
    }
  }

  @Override
  public InputStream stream() {
    if (!entity.hasEntity()) {
      return InputStream.nullInputStream();
    }
    begun = entity.inputStream();
    // Whoever has read enough closes it; what is left is dropped later.
    return new FilterInputStream(begun) {
      @Override
      public void close() {}
    };
  }

  /**
   * Drains the body. Clients send everything before they read, and closing with unread bytes would
   * lose the reply (RFC 9112, section 9.6).
   */
  void dropRest() {
    if (ended || !entity.hasEntity() || length.orElse(0) > MAX_DROPPED) {
      return;
    }
    ended = true;
    try {
      drop(begun == null ? entity.inputStream() : begun, System.nanoTime() + time.toNanos());
    } catch (IOException | RuntimeException e) {
      log.debug("the rest of a body did not come: {}", e.getMessage());
    }
  }

  /** Skips draining, because the length is unknown. */
  void leave() {
    ended = true;
  }

  private Refusal refused(InputStream in, int most, long size, long end) throws IOException {
    if (size <= MAX_DROPPED) {
      drop(in, end);
    }
    return Refusal.tooLarge(most);
  }

  private static void drop(InputStream in, long end) throws IOException {
    var chunk = new byte[CHUNK];
    long dropped = 0;
    for (int n = in.read(chunk); n >= 0 && dropped <= MAX_DROPPED; n = in.read(chunk)) {
      inTime(end);
      dropped += n;
    }
  }

  private static void inTime(long end) {
    if (System.nanoTime() - end > 0) {
      throw Refusal.closing(408, "Timed out reading the body");
    }
  }
}
