package network.mandala.registry.download;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The way to the web that an environment names, as other programs read it: HTTPS_PROXY, and in
 * NO_PROXY the hosts and domains that need none.
 */
public final class NamedProxy extends ProxySelector {
  private static final int USUAL_PORT = 80;

  private final List<Proxy> proxy;
  private final List<String> direct;

  private NamedProxy(List<Proxy> proxy, List<String> direct) {
    this.proxy = proxy;
    this.direct = direct;
  }

  public static ProxySelector of(Map<String, String> environment) {
    var address = read(environment, "HTTPS_PROXY");
    var direct =
        Arrays.stream(read(environment, "NO_PROXY").split(","))
            .map(host -> host.strip().replaceFirst("^\\*?\\.", ""))
            .filter(host -> !host.isEmpty())
            .toList();
    return new NamedProxy(address.isEmpty() ? List.of(Proxy.NO_PROXY) : parse(address), direct);
  }

  private static String read(Map<String, String> environment, String name) {
    return environment.getOrDefault(
        name, environment.getOrDefault(name.toLowerCase(Locale.ROOT), ""));
  }

  private static List<Proxy> parse(String address) {
    var uri = URI.create(address.contains("://") ? address : "http://" + address);
    int port = uri.getPort() < 0 ? USUAL_PORT : uri.getPort();
    return List.of(
        new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(uri.getHost(), port)));
  }

  @Override
  public List<Proxy> select(URI uri) {
    boolean isDirect =
        direct.stream()
            .anyMatch(
                host ->
                    host.equals("*")
                        || host.equals(uri.getHost())
                        || uri.getHost().endsWith("." + host));
    return isDirect ? List.of(Proxy.NO_PROXY) : proxy;
  }

  @Override
  public void connectFailed(URI uri, SocketAddress proxy, IOException e) {
    // Who asked is told.
  }
}
