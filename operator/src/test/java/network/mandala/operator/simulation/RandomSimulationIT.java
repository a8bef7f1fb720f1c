package network.mandala.operator.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The variables SEED and STEPS choose the first sequence, and how long it goes on. RULES limits the
 * invariants to those that it names, to look for one fault behind another. Two threads share the
 * sequences, each with an API server and a ledger of its own.
 */
class RandomSimulationIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final ApiServer otherApi = ApiServer.alone();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static final long STEPS_PER_REPORT = 5000;

  @Test
  @Timeout(value = 4, unit = TimeUnit.HOURS)
  void theInvariantsHold(@TempDir Path folder, @TempDir Path otherFolder) throws Exception {
    long seed = variable("SEED").map(Long::parseLong).orElse(new Random().nextLong(1_000_000_000));
    long steps = variable("STEPS").map(Long::parseLong).orElse(2000L);
    var rules =
        variable("RULES")
            .map(
                names ->
                    Stream.of(names.split(","))
                        .map(Invariants.Rule::valueOf)
                        .collect(Collectors.toSet()))
            .orElse(EnumSet.allOf(Invariants.Rule.class));
    System.out.printf("SEED=%d STEPS=%d%n", seed, steps);
    var coverage = new Coverage();
    try (var servers = Servers.start(api.client(), mysql.settings(), folder);
        var otherServers = Servers.start(otherApi.client(), mysql.another(), otherFolder);
        var threads =
            Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().name(Servers.THREAD, 1).factory())) {
      var explorations =
          Stream.of(servers, otherServers)
              .map(own -> new Exploration(own, rules, coverage))
              .toList();
      for (long done = 0; done < steps; done += STEPS_PER_REPORT) {
        long count = Math.min(STEPS_PER_REPORT, steps - done);
        var seeds = Sequence.seeds(seed, count);
        seed += seeds.size();
        long start = System.nanoTime();

        assertThat(failures(threads, explorations, seeds)).isEmpty();

        System.out.printf(
            "%d steps hold, the last %d at %.1f steps a second. The next seed is %d.%n",
            done + count, count, count * 1e9 / (System.nanoTime() - start), seed);
      }
      System.out.printf(
          "These never met: %s%nThese were mostly refused: %s%n",
          coverage.pairsThatNeverMet(), coverage.mostlyRefused());
    }
  }

  private static List<String> failures(
      ExecutorService threads, List<Exploration> explorations, Queue<Long> seeds)
      throws InterruptedException, ExecutionException {
    var reports =
        explorations.stream()
            .map(exploration -> threads.submit(() -> exploration.firstFailure(seeds)))
            .toList();
    var failures = new ArrayList<String>();
    for (var report : reports) {
      report.get().ifPresent(failures::add);
    }
    return failures;
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name));
  }
}
