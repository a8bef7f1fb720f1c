package network.mandala.kubernetes.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Streams a container's log. fabric8's own method waits for the pod to be ready, and holds the
 * whole log.
 */
public record ContainerLog(KubernetesClient client, Pod pod, String container) {
  private static final int MAX_LINE_CHARACTERS = 64 << 10;
  private static final int MAX_BYTES = 64 << 20;

  /**
   * Passes on each line, which begins with its time and a space.
   *
   * @param query more parameters of the log subresource
   * @return false if the container has no log, or no longer
   */
  public boolean read(String query, Duration timeout, Consumer<String> lines) throws IOException {
    var http = client.getHttpClient();
    var path =
        "api/v1/namespaces/%s/pods/%s/log?container=%s&timestamps=true&limitBytes=%d&%s"
            .formatted(
                pod.getMetadata().getNamespace(),
                pod.getMetadata().getName(),
                container,
                MAX_BYTES,
                query);
    var request =
        http.newHttpRequestBuilder()
            .uri(client.getMasterUrl().toString().replaceFirst("/?$", "/") + path)
            .build();
    try (var thread = Executors.newVirtualThreadPerTaskExecutor()) {
      var reading =
          thread.submit(
              () -> {
                var response = http.sendAsync(request, InputStream.class).get();
                try (var in = response.body()) {
                  return read(response.code(), in, lines);
                }
              });
      try {
        return reading.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      } catch (ExecutionException | TimeoutException e) {
        throw new IOException("cannot read the log of pod " + pod.getMetadata().getName(), e);
      } finally {
        reading.cancel(true);
      }
    }
  }

  private static boolean read(int status, InputStream body, Consumer<String> lines)
      throws IOException {
    switch (status) {
      case 200 -> split(body, MAX_BYTES, lines);
      case 204, 400, 404 -> {
        return false;
      }
      default -> throw new IOException("status " + status);
    }
    return true;
  }

  /**
   * Cuts very long lines, and stops after about {@code limit} characters. Returns how many it has
   * read.
   */
  static long split(InputStream in, long limit, Consumer<String> lines) throws IOException {
    var reader = new InputStreamReader(in, UTF_8);
    var buffer = new char[8192];
    var line = new StringBuilder();
    long total = 0;
    for (int count = reader.read(buffer);
        count >= 0 && total < limit;
        count = reader.read(buffer)) {
      total += count;
      for (int i = 0; i < count; i++) {
        if (buffer[i] == '\n') {
          lines.accept(line.toString());
          line.setLength(0);
        } else if (line.length() < MAX_LINE_CHARACTERS) {
          line.append(buffer[i]);
        }
      }
    }
    if (!line.isEmpty()) {
      lines.accept(line.toString());
    }
    return total;
  }
}
