package network.mandala.gateway.http;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.mandala.gateway.request.Refused;
import network.mandala.runtime.http.HttpSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares memory among model calls whose pictures make their bodies large. A body is copied several
 * times, so all get a twelfth of the heap, and one project half of that. The others wait unread,
 * and the project that holds least goes next. Thread-safe.
 */
final class LargeBodies {
  private static final Logger log = LoggerFactory.getLogger(LargeBodies.class);

  /** A longer body is large, also if the configured limit is higher. */
  static final int MIN_BYTES = 1 << 20;

  /** The server drains no more of a body, so a client would not see a refusal beyond it. */
  private static final int MAX_DATA_BYTES = 60 << 20;

  /** The kernel buffers the start of each body that waits. */
  private static final int MAX_WAITING = 128;

  private final HttpSettings settings;
  private final long totalBytes;
  private final Duration maxWait;
  private final Map<String, Long> bytesByProject = new HashMap<>();
  private final List<Unread> waiting = new ArrayList<>();

  LargeBodies(HttpSettings settings, long heapBytes, Duration maxWait) {
    this.maxWait = maxWait;
    this.settings = settings;
    this.totalBytes = heapBytes / 12;
  }

  /** A body that takes no memory until it is read. */
  Unread of(Supplier<InputStream> stream, int length) {
    return new Unread(stream, length);
  }

  /** A project gets another place in the queue only while it has fewer than remain free. */
  private synchronized void reserve(Unread body) {
    long own = waiting.stream().filter(other -> other.project.equals(body.project)).count();
    if (own >= MAX_WAITING - waiting.size()) {
      throw tooMany();
    }
    waiting.add(body);
    try {
      long end = System.nanoTime() + maxWait.toNanos();
      while (!isNext(body) || !fits(body)) {
        long left = end - System.nanoTime();
        if (left <= 0) {
          throw tooMany();
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
      bytesByProject.merge(body.project, body.bytes, Long::sum);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw tooMany();
    } finally {
      waiting.remove(body);
      notifyAll();
    }
  }

  /** A body that waits for its own project's share holds up nobody. */
  private boolean isNext(Unread body) {
    return waiting.stream()
        .filter(it -> held(it.project) + it.bytes <= totalBytes / 2)
        .min(Comparator.comparingLong(it -> held(it.project)))
        .filter(body::equals)
        .isPresent();
  }

  private boolean fits(Unread body) {
    long used = bytesByProject.values().stream().mapToLong(Long::longValue).sum();
    return used + body.bytes <= totalBytes;
  }

  private long held(String project) {
    return bytesByProject.getOrDefault(project, 0L);
  }

  private static Refused tooMany() {
    return new Refused(429, "too-many-large-bodies");
  }

  private synchronized void release(String project, long bytes) {
    bytesByProject.computeIfPresent(project, (_, held) -> held == bytes ? null : held - bytes);
    notifyAll();
  }

  /** Holds its share from reading until it is closed. Not thread-safe. */
  final class Unread implements AutoCloseable {
    private final Supplier<InputStream> stream;
    private final int length;
    private String project = "";
    private long bytes;
    private long reserved;

    private Unread(Supplier<InputStream> stream, int length) {
      this.stream = stream;
      this.length = length;
    }

    /**
     * @throws Refused if the body is too large or does not arrive, or if it gets no turn in time
     */
    String read(String payer) {
      long maxText = settings.mostBodyBytes();
      if (length > maxText + MAX_DATA_BYTES) {
        throw InlineData.tooLarge(
            "the body has more than %d bytes".formatted(maxText + MAX_DATA_BYTES));
      }
      bytes = Math.min(Math.min(length, maxText + InlineData.KEPT_BYTES), totalBytes / 2);
      project = payer;
      reserve(this);
      reserved = bytes;
      try (var in = stream.get()) {
        return InlineData.keepNewest(in, maxText, settings.bodyTime());
      } catch (Refused e) {
        throw e;
      } catch (IOException | RuntimeException e) {
        // The server throws an exception of its own if the client has left, as one that waited may.
        log.info("A large body could not be read: {}", e.getClass().getName());
        throw new Refused(408, "incomplete-body");
      }
    }

    @Override
    public void close() {
      release(project, reserved);
    }
  }
}
