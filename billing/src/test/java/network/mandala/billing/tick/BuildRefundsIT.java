package network.mandala.billing.tick;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.receipt.ReceiptChain;
import network.mandala.identity.PrivateKey;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class BuildRefundsIT {

  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static final PrivateKey KEY = PrivateKey.parse("01".repeat(32));

  /** The projects use the same, except for a build of which the operator tells much later. */
  @Test
  void aBuildThatFailedThroughTheProviderIsGivenBackOnce() {
    var ledger = mysql.ledger();
    var world = new World();
    world.setPrices("unusedCpu: 1000000, unusedMemory: 1000000");
    var projects = List.of("failed", "paying", "idle");
    projects.forEach(world::project);
    world.known().open().forEach(ledger.projects()::register);
    ledger.prices().publish(world.config.prices(), Instant.EPOCH, "test");
    var refunds = new ArrayList<>(List.of(refunds(world, ledger)));
    pass(10, world, ledger, refunds);
    projects.forEach(project -> world.pod(project, "web", 0.25, 1 << 28));
    var started = world.now();
    List.of("failed", "paying").forEach(it -> world.pod(it, "web-build-1", 0.5, 1 << 30));
    pass(12, world, ledger, refunds);
    List.of("failed", "paying").forEach(it -> world.endPod(it, "web-build-1"));
    pass(20, world, ledger, refunds);

    world.prometheus.scrape(
        "mandala_free_build_start_seconds",
        Map.of(
            "job", "operator",
            "namespace", "mandala-system",
            "exported_namespace", "mandala-project-failed",
            "object_name", "web-build-1"),
        world.now().toEpochMilli(),
        (double) started.getEpochSecond());
    pass(15, world, ledger, refunds);
    refunds.add(refunds(world, ledger));
    pass(15, world, ledger, refunds);

    long idle = ledger.accounts().balance("idle").value();
    assertThat(ledger.accounts().balance("paying").value()).isLessThan(idle - 1000);
    // The stand-in gives each pod a claim, which a build does not have: a GiB for 12 minutes.
    long disk = 120 * (12 * 60 - 15) / 3600;
    assertThat(ledger.accounts().balance("failed").value() + disk).isBetween(idle - 1, idle + 1);
    assertThat(ReceiptChain.verify(ledger.receipts().of("failed", 1, 1000), KEY.publicKey()).ok())
        .isTrue();
    assertThat(ledger.audit(List.of()).run().ok()).isTrue();
  }

  private static BuildRefunds refunds(World world, Ledger ledger) {
    return new BuildRefunds(
        world.prometheus, ledger, ledger.debits(KEY), world.config, world.clock);
  }

  private static void pass(int minutes, World world, Ledger ledger, List<BuildRefunds> refunds) {
    for (int minute = 0; minute < minutes; minute++) {
      world.pass(Duration.ofMinutes(1));
      new MeteringRun(
              world.prometheus,
              ledger.projects(),
              ledger.debits(KEY),
              world.config,
              new BillingMetrics(new SimpleMeterRegistry()),
              world.clock)
          .run();
      refunds.forEach(BuildRefunds::run);
    }
  }
}
