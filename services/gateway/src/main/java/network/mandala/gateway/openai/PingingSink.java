package network.mandala.gateway.openai;

import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import network.mandala.gateway.http.Reply;
import network.mandala.runtime.PeriodicTasks;

/** Passes events on, and can keep the connection open until the first one. Thread-safe. */
final class PingingSink implements Reply.EventSink, AutoCloseable {
  /**
   * Proxies end a response that is silent for a minute. An earlier ping would take the HTTP status
   * from more errors.
   */
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  private final Reply.EventSink sink;
  private final Clock clock;
  private final PeriodicTasks timer = new PeriodicTasks();
  private Instant due = Instant.MAX;
  private boolean pinged;
  private boolean begun;
  private boolean gone;

  PingingSink(Reply.EventSink sink, Clock clock) {
    this.sink = sink;
    this.clock = clock;
  }

  synchronized void startPinging() {
    due = clock.instant().plus(INTERVAL);
    timer.every(Duration.ofSeconds(1), "stream-pings", this::pingIfDue);
  }

  private synchronized void pingIfDue() {
    if (clock.instant().isAfter(due)) {
      due = clock.instant().plus(INTERVAL);
      pinged = true;
      try {
        sink.send("", "");
      } catch (UncheckedIOException _) {
        gone = true;
        close();
      }
    }
  }

  @Override
  public synchronized void send(String name, String json) {
    if (!begun) {
      begun = true;
      close();
    }
    sink.send(name, json);
  }

  synchronized boolean hasPinged() {
    return pinged;
  }

  /** Whether it has passed anything on. */
  synchronized boolean hasBegun() {
    return begun;
  }

  /** Whether a ping found that the client had disconnected. */
  synchronized boolean isClientGone() {
    return gone;
  }

  /** Ends the pings. */
  @Override
  public synchronized void close() {
    due = Instant.MAX;
    timer.cancel();
  }
}
