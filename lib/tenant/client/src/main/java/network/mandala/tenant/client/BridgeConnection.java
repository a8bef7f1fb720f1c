package network.mandala.tenant.client;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** Authenticated requests to one bridge. */
public interface BridgeConnection extends AutoCloseable {
  /** A reply. */
  record Answer(int status, byte[] body) {}

  /** Who the bridge takes the caller for. */
  String caller();

  /** Repeats a request after a broken connection only if it is repeatable. */
  Answer send(
      String method, String target, Map<String, String> headers, byte[] body, boolean repeatable);

  /** Without credentials, to a URL that is its own permission. */
  <T> HttpResponse<T> plain(HttpRequest request, HttpResponse.BodyHandler<T> body)
      throws IOException;

  @Override
  void close();
}
