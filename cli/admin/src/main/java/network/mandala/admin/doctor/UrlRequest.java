package network.mandala.admin.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import network.mandala.http.HttpClients;
import network.mandala.terminal.Failure;

/** Asks one of the installation's URLs as a visitor does. It sends no credentials. */
final class UrlRequest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_BODY_BYTES = 1 << 20;

  private UrlRequest() {}

  sealed interface Outcome {}

  record Answer(int status, String body) implements Outcome {}

  record Unresolved() implements Outcome {}

  record TlsFailed(String why) implements Outcome {}

  record Unreachable(String why) implements Outcome {}

  static Outcome get(String url, SSLContext trust) {
    var request = HttpRequest.newBuilder(URI.create(url)).timeout(TIMEOUT).build();
    try (var http = HttpClients.builder(TIMEOUT).sslContext(trust).build()) {
      var answer = http.send(request, HttpClients.boundedBody(MAX_BODY_BYTES));
      return new Answer(answer.statusCode(), new String(answer.body(), UTF_8));
    } catch (IOException e) {
      var causes =
          Stream.<Throwable>iterate(e, cause -> cause != null, Throwable::getCause).toList();
      if (causes.stream()
          .anyMatch(
              cause ->
                  cause instanceof UnresolvedAddressException
                      || cause instanceof UnknownHostException)) {
        return new Unresolved();
      }
      return causes.stream().anyMatch(SSLException.class::isInstance)
          ? new TlsFailed(Failure.words(causes.getLast()))
          : new Unreachable(Failure.words(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Unreachable("interrupted");
    }
  }

  /** For the route alone, whose certificate is another check's. */
  static SSLContext trustingAll() {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new AnyCertificate()}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK has no TLS", e);
    }
  }

  private static final class AnyCertificate extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
