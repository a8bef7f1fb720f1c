package network.mandala.runtime.http;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.socket.HelidonSocket;
import io.helidon.http.DirectHandler;
import io.helidon.http.RequestException;
import io.helidon.http.Status;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.runtime.PeriodicTasks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Times out slow headers and stalled bodies, which Helidon does not. Without it a slow client could
 * hold a connection forever. Idle keep-alive connections have their own timeout.
 */
final class ReadDeadline implements ServerConnectionSelector, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ReadDeadline.class);
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(1);

  private final ServerConnectionSelector selector;
  private final Duration headerTime;
  private final Duration readTimeout;

  /** Helidon serves each connection, with all its requests, on a thread of its own. */
  private final Map<Thread, Connection> connections = new ConcurrentHashMap<>();

  private final PeriodicTasks checks = new PeriodicTasks();

  /**
   * @param reader reads without a deadline
   */
  record Connection(ReadClock clock, HelidonSocket socket, DataReader reader) {}

  ReadDeadline(ServerConnectionSelector selector, Duration headerTime, Duration readTimeout) {
    this.selector = selector;
    this.headerTime = headerTime;
    this.readTimeout = readTimeout;
    var interval =
        Collections.min(List.of(headerTime.dividedBy(4), readTimeout.dividedBy(4), MAX_INTERVAL));
    checks.every(interval, "read-deadlines", this::check);
  }

  /** The connection that the calling thread serves. */
  Connection current() {
    return connections.get(Thread.currentThread());
  }

  @Override
  public ServerConnection connection(ConnectionContext context) {
    var clock = new ReadClock(headerTime.toNanos(), readTimeout.toNanos(), System.nanoTime());
    var reader = context.dataReader();
    connections.put(Thread.currentThread(), new Connection(clock, context.serverSocket(), reader));
    return selector.connection(new TimedConnection(context, timed(reader, clock)));
  }

  private static DataReader timed(DataReader bytes, ReadClock clock) {
    return new DataReader(
        () -> {
          clock.readStarted(System.nanoTime());
          try {
            bytes.ensureAvailable();
          } catch (DataReader.InsufficientDataAvailableException end) {
            return null;
          } finally {
            clock.readFinished();
          }
          if (clock.isLate(System.nanoTime())) {
            throw RequestException.builder()
                .type(DirectHandler.EventType.OTHER)
                .status(Status.REQUEST_TIMEOUT_408)
                .message("Timed out reading the headers")
                .setKeepAlive(false)
                .build();
          }
          return bytes.readBytes(bytes.available());
        });
  }

  private void check() {
    connections.keySet().removeIf(thread -> !thread.isAlive());
    connections.values().forEach(ReadDeadline::closeIfExpired);
  }

  /** Closing the socket unblocks its reader. */
  private static void closeIfExpired(Connection connection) {
    if (connection.clock().isExpired(System.nanoTime())) {
      try {
        connection.socket().close();
      } catch (RuntimeException e) {
        log.debug("a connection could not be closed: {}", e.getMessage());
      }
    }
  }

  @Override
  public void close() {
    checks.cancel();
  }

  @Override
  public int bytesToIdentifyConnection() {
    return selector.bytesToIdentifyConnection();
  }

  @Override
  public Support supports(BufferData data) {
    return selector.supports(data);
  }

  @Override
  public Set<String> supportedApplicationProtocols() {
    return selector.supportedApplicationProtocols();
  }
}
