package network.mandala.cli.fedai;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Locale;
import network.mandala.http.Json;
import network.mandala.identity.fedai.SchnorrPrivateKey;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the protocol's work on this machine. It runs no model. */
@Command(
    name = "bench",
    description = "Measures signatures per second on one core, and latencies, as JSON.")
final class BenchCommand implements Runnable {
  private static final Duration EACH = Duration.ofMillis(500);
  private static final int MESSAGE_BYTES = 1024;

  /**
   * A node signs twice for each signature that it verifies; a router verifies three and signs one.
   */
  enum Mode {
    NODE,
    ROUTER
  }

  @Mixin private OutputOption output;
  @Mixin private LatencyTargets targets;

  @Option(
      names = "--mode",
      paramLabel = "ROLE",
      defaultValue = "NODE",
      description = "${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
  private Mode mode;

  @Override
  public void run() {
    var latencies = targets.measure();
    var key = SchnorrPrivateKey.generate(new SecureRandom());
    var publicKey = key.publicKey();
    var message = new byte[MESSAGE_BYTES];
    var signature = key.sign(message);
    double signs = perSecond(() -> key.sign(message));
    double verifies = perSecond(() -> publicKey.verify(message, signature));
    double secondsPerCall =
        switch (mode) {
          case NODE -> 2 / signs + 1 / verifies;
          case ROUTER -> 1 / signs + 3 / verifies;
        };
    var bench =
        Json.object()
            .put("mode", mode.name().toLowerCase(Locale.ROOT))
            .put("signaturesPerSecond", Math.round(signs))
            .put("verificationsPerSecond", Math.round(verifies))
            .put("callsPerSecond", Math.max(1, Math.round(1 / secondsPerCall)));
    bench.set("latencies", latencies);
    output.console().answer(bench::toPrettyString, bench);
  }

  private static double perSecond(Runnable work) {
    work.run();
    long start = System.nanoTime();
    long count = 0;
    do {
      work.run();
      count++;
    } while (System.nanoTime() - start < EACH.toNanos());
    return count * 1e9 / (System.nanoTime() - start);
  }
}
