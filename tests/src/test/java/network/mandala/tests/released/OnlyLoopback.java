package network.mandala.tests.released;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Refuses this JVM's requests to the registry and the other servers that a fixture names. */
final class OnlyLoopback extends ProxySelector implements BeforeAllCallback, AfterAllCallback {
  private static final Proxy CLOSED_PORT =
      new Proxy(Proxy.Type.HTTP, new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));

  private final ProxySelector before = getDefault();

  @Override
  public void beforeAll(ExtensionContext context) {
    setDefault(this);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    setDefault(before);
  }

  @Override
  public List<Proxy> select(URI uri) {
    return List.of(
        List.of("127.0.0.1", "localhost").contains(uri.getHost()) ? Proxy.NO_PROXY : CLOSED_PORT);
  }

  @Override
  public void connectFailed(URI uri, SocketAddress address, IOException e) {
    // The caller sees the refusal.
  }
}
