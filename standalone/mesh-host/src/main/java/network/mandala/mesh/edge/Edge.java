package network.mandala.mesh.edge;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.log.LogFile;
import network.mandala.proxy.ConnectionListener;

/** Listens for requests to apps, and passes them on. */
public final class Edge implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 1024;
  private static final Duration DRAIN = Duration.ofSeconds(10);

  private final RequestLog requests;
  private final ConnectionListener listener;
  private final Log log;

  /**
   * @throws java.net.BindException if the address is taken, or not one of this machine
   */
  public Edge(InetSocketAddress address, Routes routes, LogFile requestLog, Log log)
      throws IOException {
    this.log = log;
    requests = new RequestLog(requestLog, log.clock());
    try {
      var exchange = new Exchange(routes, requests, log.clock());
      listener = new ConnectionListener(address, MAX_CONNECTIONS, DRAIN, exchange::serve);
    } catch (IOException e) {
      requests.close();
      throw e;
    }
  }

  public int port() {
    return listener.port();
  }

  /** Prints each app's requests and errors since the last call. */
  public void report() {
    requests.report(log);
  }

  /** Takes no more requests, and lets the open ones end. */
  public void drain() {
    listener.close();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    requests.close();
  }
}
