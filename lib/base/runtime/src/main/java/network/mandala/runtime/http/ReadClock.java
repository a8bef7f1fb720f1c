package network.mandala.runtime.http;

/**
 * The read deadlines of one connection: total time for headers, idle time for a body. The
 * connection's thread updates it; another thread checks it.
 */
final class ReadClock {
  private enum State {
    IDLE,
    HEADERS,
    BODY
  }

  private final long mostForHeaders;
  private final long mostWithoutByte;
  private volatile State state = State.HEADERS;
  private volatile long beganAt;
  private volatile long readsSince;
  private volatile boolean reads;

  /** The header deadline starts when the connection opens. */
  ReadClock(long mostForHeadersNanos, long mostWithoutByteNanos, long now) {
    this.mostForHeaders = mostForHeadersNanos;
    this.mostWithoutByte = mostWithoutByteNanos;
    this.beganAt = now;
  }

  /** The connection's thread waits for bytes. */
  void readStarted(long now) {
    readsSince = now;
    reads = true;
  }

  /** Bytes have come, or none will come any more. */
  void readFinished() {
    reads = false;
  }

  /** Asked whenever bytes have come. */
  boolean isLate(long now) {
    return switch (state) {
      case BODY -> false;
      case HEADERS -> now - beganAt > mostForHeaders;
      case IDLE -> {
        beganAt = now;
        state = State.HEADERS;
        yield false;
      }
    };
  }

  /**
   * Whether to close the connection. Headers get twice their time here, so a client that is still
   * sending receives a 408 first.
   */
  boolean isExpired(long now) {
    return reads
        && switch (state) {
          case IDLE -> false;
          case HEADERS -> now - beganAt > 2 * mostForHeaders;
          case BODY -> now - readsSince > mostWithoutByte;
        };
  }

  void headersReceived() {
    state = State.BODY;
  }

  void awaitNext() {
    state = State.IDLE;
  }
}
