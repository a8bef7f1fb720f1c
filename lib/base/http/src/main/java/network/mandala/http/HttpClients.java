package network.mandala.http;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLParameters;

/**
 * Creates HTTP clients. They have a connect timeout and follow no redirects, which could carry
 * credentials elsewhere. They use HTTP/1.1, because some servers drop a connection that offers an
 * upgrade to HTTP/2.
 */
public final class HttpClients {
  private HttpClients() {}

  public static HttpClient create(Duration connectTimeout) {
    return builder(connectTimeout).build();
  }

  /**
   * @param caFile the only certificates to trust, as PEM; null for the JDK's trust store
   * @throws IOException if the file cannot be read
   */
  public static HttpClient create(Duration connectTimeout, Path caFile) throws IOException {
    return caFile == null
        ? create(connectTimeout)
        : builder(connectTimeout).sslContext(Trust.in(caFile)).build();
  }

  /** For requests to this server only. Without TLS it is quick to create. */
  public static HttpClient to(URI server, Duration connectTimeout) {
    return "http".equals(server.getScheme())
        ? builder(connectTimeout)
            .sslContext(NoTls.context())
            .sslParameters(new SSLParameters())
            .build()
        : create(connectTimeout);
  }

  /** For a child process on this machine: no TLS and no proxy, which makes it quick to create. */
  public static HttpClient local(Duration connectTimeout) {
    return builder(connectTimeout)
        .proxy(HttpClient.Builder.NO_PROXY)
        .sslContext(NoTls.context())
        .sslParameters(new SSLParameters())
        .build();
  }

  /** For clients that also need a proxy, an executor or their own TLS context. */
  public static HttpClient.Builder builder(Duration connectTimeout) {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .followRedirects(HttpClient.Redirect.NEVER)
        .connectTimeout(connectTimeout);
  }

  /** Reads a whole body; a larger one fails the request with an {@link IOException}. */
  public static BodyHandler<byte[]> boundedBody(long maxBytes) {
    return BodyHandlers.limiting(BodyHandlers.ofByteArray(), maxBytes);
  }
}
