package network.mandala.proxy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Where a pod takes requests.
 *
 * @param address as the EndpointSlice has it, or a host name
 */
public record Endpoint(String address, int port) implements Comparable<Endpoint> {

  private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

  /** Fails when nobody listens there. */
  public Socket connect() throws IOException {
    var socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.setKeepAlive(true);
      socket.connect(new InetSocketAddress(address, port), CONNECT_TIMEOUT_MILLIS);
      return socket;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e instanceof IOException failed ? failed : new IOException(e);
    }
  }

  @Override
  public int compareTo(Endpoint other) {
    int byAddress = address.compareTo(other.address);
    return byAddress != 0 ? byAddress : Integer.compare(port, other.port);
  }
}
