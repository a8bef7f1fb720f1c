package network.mandala.kubernetes.admission;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import network.mandala.crds.Api;

/**
 * Reports each distinct warning that the API server sends about Mandala's resources. Thread-safe.
 */
public final class WarningHeaders implements Interceptor {
  private static final String PREFIX = "299 - \"";

  private final Set<String> reported = ConcurrentHashMap.newKeySet();
  private final Consumer<String> report;

  public WarningHeaders(Consumer<String> report) {
    this.report = report;
  }

  @Override
  public void after(
      HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> body) {
    if (request.uri().getPath().contains("/apis/" + Api.GROUP + "/")) {
      response.headers("Warning").forEach(this::accept);
    }
  }

  void accept(String header) {
    if (header.startsWith(PREFIX) && header.length() > PREFIX.length() && reported.add(header)) {
      report.accept(
          header.substring(PREFIX.length(), header.length() - 1).replaceAll("\\\\(.)", "$1"));
    }
  }
}
