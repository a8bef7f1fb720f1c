package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A pod that burns a fifth of a core is billed what the kernel accounted for in the same time, each
 * window once, though billing dies twice. Beside other tests: it waits most of its time.
 */
@Order(TestCluster.LONG_RUNNING)
class ChargesIT {
  private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(12);

  /**
   * Of half a minute each, while the kubelet samples every 20 seconds: what a window has too much
   * at its border, its neighbour has too little.
   */
  private static final int WINDOWS = 4;

  /**
   * Billing assumes a steady rate between two samples. So the program paces itself by its CPU time,
   * well within its request, however busy the machine is. It does that in a second thread, so that
   * the pod answers at once.
   */
  private static final String PROGRAM =
      """
      source: {image: 10.43.0.20:5000/mandala/node:1}
      command:
        - node
        - -e
        - |
          const burn = `
            const used = () => process.cpuUsage().user + process.cpuUsage().system;
            const [before, start] = [used(), Date.now()];
            setInterval(() => { while (used() - before < (Date.now() - start) * 200); }, 100)`;
          new (require('node:worker_threads').Worker)(burn, {eval: true});
          require('node:http').createServer((request, response) => response.end('burns')).listen(process.env.PORT);
      healthCheck: {path: /, startupSeconds: 60}
      resources: {cpu: 500m, memory: 128Mi}
      scaling: {max: 1}
      """;

  @RegisterExtension static final TestProject PROJECT = new TestProject("burner");

  /** Nanoseconds of CPU by the time at which they were read. */
  private final ConcurrentSkipListMap<Instant, Long> accounted = new ConcurrentSkipListMap<>();

  @Test
  void whatTheKernelAccountsForIsBilledThoughBillingDies() {
    PROJECT.apply("burner", PROGRAM);
    PROJECT.awaitReason("burner", "Ready", "Running");
    var account = accountOf(PROJECT.pods("burner").getFirst().getMetadata().getUid());
    Assumptions.assumeTrue(account != null, "the node is not this machine");

    try (var reader = Executors.newSingleThreadScheduledExecutor()) {
      var reads = reader.scheduleAtFixedRate(() -> read(account), 0, 250, TimeUnit.MILLISECONDS);
      try {
        var first = TestCluster.await().until(accounted::firstEntry, entry -> entry != null);
        awaitWindows(1, first.getKey());
        TestCluster.kill("billing");
        awaitWindows(2, first.getKey());
        TestCluster.kill("billing");
        compare(awaitWindows(WINDOWS, first.getKey()));
      } finally {
        reads.cancel(true);
      }
    }
    TestCluster.awaitDeployment("mandala-billing");

    assertThat(Receipts.countVerified(PROJECT)).isPositive();
    mandala("ledger", "audit").ok();
    assertThat(Receipts.itemsWithWindows(PROJECT)).isNotEmpty().doesNotHaveDuplicates();
  }

  /**
   * Those that began after a time, with what was billed for each. One whose samples come late is
   * billed after the next.
   */
  private static TreeMap<Instant, JsonNode> awaitWindows(int number, Instant after) {
    return TestCluster.await()
        .pollInterval(BETWEEN_QUESTIONS)
        .alias(number + " windows with CPU")
        .until(() -> windowsAfter(after), windows -> windows.size() >= number && hasNoGap(windows));
  }

  private static boolean hasNoGap(TreeMap<Instant, JsonNode> windows) {
    return windows.entrySet().stream()
        .limit(windows.size() - 1L)
        .map(window -> window.getKey().plusSeconds(seconds(window.getValue())))
        .allMatch(windows::containsKey);
  }

  private static long seconds(JsonNode window) {
    return window.path("windowSeconds").asLong();
  }

  private void compare(TreeMap<Instant, JsonNode> billed) {
    long sum = 0;
    var start = billed.firstKey();
    var end = start;
    for (var window : billed.entrySet()) {
      assertThat(window.getKey()).as("no window is left out").isEqualTo(end);
      sum += microseconds(window.getValue());
      end = end.plusSeconds(seconds(window.getValue()));
    }
    double expected = (at(end) - at(start)) / 1000;
    System.out.printf(
        "billed %d core-microseconds for %s, the kernel accounted for %.0f (%.2f %%), %.3f cores%n",
        sum,
        Duration.between(start, end),
        expected,
        (sum - expected) * 100 / expected,
        expected / 1000 / Duration.between(start, end).toMillis());
    assertThat(expected).as("it burns").isPositive();
    // A sample comes up to a second late on a busy machine, at either end of the two minutes.
    assertThat((double) sum).isCloseTo(expected, Percentage.withPercentage(2));
  }

  /** Bodies of receipts with CPU, by the start of the window. */
  private static TreeMap<Instant, JsonNode> windowsAfter(Instant time) {
    var windows = new TreeMap<Instant, JsonNode>();
    Receipts.bodies(PROJECT).stream()
        .filter(body -> microseconds(body) > 0)
        .forEach(body -> windows.put(Instant.parse(body.path("windowStart").asText()), body));
    // What a container used before its first sample belongs to the window of that.
    windows.pollFirstEntry();
    windows.headMap(time, true).clear();
    return windows;
  }

  private static long microseconds(JsonNode body) {
    for (var reading : body.path("readings")) {
      if (reading.path("item").asText().equals("cpu")) {
        return Long.parseLong(reading.path("quantity").asText());
      }
    }
    return 0;
  }

  /** What had been used at a time: between two readings in a straight line. */
  private double at(Instant time) {
    Map.Entry<Instant, Long> before = accounted.floorEntry(time);
    Map.Entry<Instant, Long> after = accounted.ceilingEntry(time);
    double whole = Math.max(1, Duration.between(before.getKey(), after.getKey()).toMillis());
    double part = Duration.between(before.getKey(), time).toMillis();
    return before.getValue() + (after.getValue() - before.getValue()) * part / whole;
  }

  private void read(Path account) {
    try {
      accounted.put(Instant.now(), used(account));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long used(Path account) throws IOException {
    var text = Files.readString(account).strip();
    if (!account.endsWith("cpu.stat")) {
      return Long.parseLong(text);
    }
    return text.lines()
            .filter(line -> line.startsWith("usage_usec "))
            .mapToLong(line -> Long.parseLong(line.substring("usage_usec ".length())))
            .findFirst()
            .orElseThrow()
        * 1000;
  }

  /** The file of the pod's control group, of version 1 or 2; null when it is on another machine. */
  private static Path accountOf(String uid) {
    var names = List.of("pod" + uid, "pod" + uid.replace('-', '_') + ".slice");
    for (var root : List.of("/sys/fs/cgroup/cpuacct", "/sys/fs/cgroup")) {
      if (!Files.isDirectory(Path.of(root))) {
        continue;
      }
      try (var folders =
          Files.find(
              Path.of(root),
              6,
              (path, attributes) ->
                  attributes.isDirectory()
                      && names.stream()
                          .anyMatch(name -> path.getFileName().toString().endsWith(name)))) {
        var found = folders.findFirst();
        if (found.isPresent()) {
          var second = found.get().resolve("cpu.stat");
          var first = found.get().resolve("cpuacct.usage");
          return Files.exists(first) ? first : second;
        }
      } catch (IOException | UncheckedIOException e) {
        // A group that ended while it was looked at.
        continue;
      }
    }
    return null;
  }
}
