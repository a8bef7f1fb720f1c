package network.mandala.benchmarks.inference;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** How long it takes until the first piece of an answer is there, by several ways in turn. */
final class FirstToken {
  private static final int AT_ONCE_BEFORE = 4;

  private FirstToken() {}

  /**
   * @param body of the next call
   */
  record Way(String name, String url, Supplier<String> body) {}

  static HttpClient client() {
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  }

  /** Prints medians. */
  static void compare(HttpClient http, Duration warmUp, Duration time, Way... ways)
      throws IOException, InterruptedException {
    try (var callers = Executors.newFixedThreadPool(AT_ONCE_BEFORE)) {
      // Several at once: what runs is compiled sooner.
      callers.invokeAll(Collections.nCopies(AT_ONCE_BEFORE, () -> measure(http, warmUp, ways)));
    }
    var nanos = measure(http, time, ways);
    for (int i = 0; i < ways.length; i++) {
      var sorted = nanos.get(i).stream().sorted().toList();
      System.out.printf(
          Locale.ROOT,
          "first token by %-12s half within %.2f ms (%d calls)%n",
          ways[i].name(),
          sorted.get(sorted.size() / 2) / 1e6,
          sorted.size());
    }
  }

  private static List<List<Long>> measure(HttpClient http, Duration time, Way... ways)
      throws IOException, InterruptedException {
    var nanos = Stream.of(ways).<List<Long>>map(way -> new ArrayList<>()).toList();
    long start = System.nanoTime();
    while (System.nanoTime() - start < time.toNanos()) {
      for (int i = 0; i < ways.length; i++) {
        nanos.get(i).add(measure(http, ways[i]));
      }
    }
    return nanos;
  }

  static long measure(HttpClient http, Way way) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create(way.url()))
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofString(way.body().get()))
            .build();
    long start = System.nanoTime();
    try (var lines = http.send(request, BodyHandlers.ofLines()).body()) {
      var all = lines.iterator();
      while (!all.next().startsWith("data:")) {
        // The name of the event comes first.
      }
      long taken = System.nanoTime() - start;
      all.forEachRemaining(line -> {});
      return taken;
    }
  }
}
