package network.mandala.proxy;

import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts a bounded number of connections. */
public final class ConnectionListener implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ConnectionListener.class);
  private static final int BACKLOG = 1024;

  private final ServerSocket socket;
  private final Handler handler;
  private final Semaphore free;
  private final int most;
  private final Duration toDrain;
  private final ExecutorService connections =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("request-", 0).factory());

  /** Handles a connection, which is closed afterward. */
  @FunctionalInterface
  public interface Handler {
    void serve(Socket downstream) throws InterruptedException;
  }

  /**
   * @param port 0: any free one, see {@link #port}
   * @param gauge the name of the metric that tells how many are served now
   * @throws IOException when the port is taken
   */
  public ConnectionListener(
      int port,
      int mostConnections,
      Duration toDrain,
      Handler handler,
      String gauge,
      MeterRegistry metrics)
      throws IOException {
    this(new InetSocketAddress(port), mostConnections, toDrain, handler);
    // One is kept for the next client.
    metrics.gauge(gauge, free, f -> most - 1 - f.availablePermits());
  }

  /** On one address, and without a metric. */
  public ConnectionListener(
      InetSocketAddress address, int mostConnections, Duration toDrain, Handler handler)
      throws IOException {
    this.handler = handler;
    this.most = mostConnections;
    this.free = new Semaphore(mostConnections);
    this.toDrain = toDrain;
    socket = new ServerSocket();
    socket.bind(address, BACKLOG);
    Thread.ofPlatform().name("listener").daemon().start(this::accept);
  }

  public int port() {
    return socket.getLocalPort();
  }

  /** At the limit, new connections wait in the backlog. */
  private void accept() {
    while (!socket.isClosed()) {
      try {
        free.acquire();
        try {
          var downstream = socket.accept();
          connections.execute(() -> serve(downstream));
        } catch (IOException | RuntimeException e) {
          free.release();
          if (!socket.isClosed()) {
            log.warn("A connection was not accepted: {}", e.toString());
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private void serve(Socket downstream) {
    try (downstream) {
      downstream.setTcpNoDelay(true);
      handler.serve(downstream);
    } catch (IOException e) {
      log.debug("The client disconnected", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      log.error("A request failed", e);
    } finally {
      free.release();
    }
  }

  /** Takes no more requests, and lets those that are served end. */
  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      log.debug("The listener was already closed", e);
    }
    connections.shutdown();
    try {
      if (!connections.awaitTermination(toDrain.toMillis(), TimeUnit.MILLISECONDS)) {
        connections.shutdownNow();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      connections.shutdownNow();
    }
  }
}
