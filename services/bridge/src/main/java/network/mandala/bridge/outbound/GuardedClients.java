package network.mandala.bridge.outbound;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import network.mandala.runtime.AddressRules;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.util.Timeout;

/** HTTP clients for servers that anybody can name. They reach only allowed addresses. */
public final class GuardedClients {
  private GuardedClients() {}

  /**
   * @param deadline for connecting, and for each silence
   */
  public static CloseableHttpClient create(AddressRules rules, SSLContext tls, Duration deadline) {
    var timeout = Timeout.of(deadline);
    var heads = Http1Config.custom().setMaxHeaderCount(100).setMaxLineLength(16 << 10).build();
    return HttpClients.custom()
        .disableRedirectHandling()
        .disableAutomaticRetries()
        .disableCookieManagement()
        .disableContentCompression()
        .setConnectionManager(
            PoolingHttpClientConnectionManagerBuilder.create()
                .setDnsResolver(new PublicAddresses(rules))
                .setTlsSocketStrategy(new DefaultClientTlsStrategy(tls))
                .setConnectionFactory(
                    ManagedHttpClientConnectionFactory.builder().http1Config(heads).build())
                .setDefaultConnectionConfig(
                    ConnectionConfig.custom()
                        .setConnectTimeout(timeout)
                        .setSocketTimeout(timeout)
                        .build())
                .build())
        .build();
  }

  /** The connection uses the very addresses that were checked, which prevents DNS rebinding. */
  private static final class PublicAddresses extends SystemDefaultDnsResolver {
    private final AddressRules rules;

    PublicAddresses(AddressRules rules) {
      this.rules = rules;
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
      var addresses = super.resolve(host);
      if (!Stream.of(addresses).allMatch(rules::mayCall)) {
        throw new UnknownHostException(host);
      }
      // Each address that does not answer takes a timeout of its own.
      return Stream.of(addresses).limit(2).toArray(InetAddress[]::new);
    }
  }
}
