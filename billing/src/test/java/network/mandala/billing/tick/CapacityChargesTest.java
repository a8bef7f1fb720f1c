package network.mandala.billing.tick;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import network.mandala.accounting.usage.MeterItem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each pod of the world requests a core and 2 GiB. A window is 300,000 milliseconds. */
class CapacityChargesTest {
  private static final String PRICED = "unusedCpu: 6000000, unusedMemory: 3000000, registry: 60000";
  private static final long GIB = 1 << 30;
  private static final long WINDOW = 300_000;

  private final World world = new World();

  @BeforeEach
  void aProject() {
    world.project("a");
    world.pass(Duration.ofMinutes(10));
    world.process().run();
  }

  @Test
  void anIdlePodPaysForWhatItReserves() {
    world.setPrices(PRICED);
    world.pod("a", "p", 0.25, GIB / 2);

    run(20);

    assertThat(charged("unused-cpu", 15)).isEqualTo(WINDOW * 3 / 4);
    assertThat(charged("unused-memory", 15)).isEqualTo(WINDOW * 3 / 2);
    assertThat(charged("registry", 15)).isEqualTo(WINDOW * 3);
    assertThat(charged("cpu", 15)).isEqualTo(WINDOW * 1000 / 4);
  }

  @Test
  void aPodAboveItsRequestsPaysOnlyForUsageAndDoesNotCoverAnother() {
    world.setPrices(PRICED);
    world.pod("a", "busy", 3, 4 * GIB);
    world.pod("a", "idle", 0, GIB);

    run(20);

    assertThat(charged("unused-cpu", 15)).isEqualTo(WINDOW);
    assertThat(charged("unused-memory", 15)).isEqualTo(WINDOW);
  }

  @Test
  void withoutTheirPricesReceiptsHaveNoNewLines() {
    world.pod("a", "p", 0.25, GIB);

    run(20);

    assertThat(world.debits.charged.keySet())
        .extracting(charged -> charged.item().text())
        .containsOnly("cpu", "memory", "disk", "network");
  }

  @Test
  void aPriceThatIsSetLaterDoesNotReachBack() {
    world.pod("a", "p", 0.25, GIB);
    run(30);
    world.setPrices(PRICED);

    run(20);

    assertThat(charged("unused-cpu", 30)).isZero();
    assertThat(charged("unused-cpu", 45)).isPositive();
  }

  @Test
  void usageThatNobodySawIsNotTakenForUnused() {
    world.setPrices(PRICED);
    world.pod("a", "busy", 1, 2 * GIB);
    run(22);
    world.setKubeletDown(true);
    run(20);
    world.setKubeletDown(false);

    run(25 * 60);

    assertThat(world.debits.sum("a", MeterItem.parse("unused-cpu"))).isZero();
    assertThat(world.debits.sum("a", MeterItem.parse("unused-memory"))).isZero();
    assertThat(world.debits.missingByState()).containsOnlyKeys("written off");
  }

  @Test
  void reservationsAreFilledFromHistory() {
    world.setPrices(PRICED);
    world.pod("a", "p", 0.25, GIB);
    run(20);
    world.setScraping(false);
    run(10);
    world.setScraping(true);
    run(10);
    assertThat(charged("unused-cpu", 35)).isZero();

    world.bringHistory();
    run(60);

    assertThat(charged("unused-cpu", 35)).isEqualTo(WINDOW * 3 / 4);
    assertThat(world.debits.missingByState()).containsOnlyKeys("filled");
  }

  @Test
  void aLongOutageOfAllMetersIsWrittenOffEvenAfterThePricesAreRemoved() {
    world.setPrices(PRICED);
    world.pod("a", "p", 0.25, GIB);
    run(20);
    world.setScraping(false);
    run(10);
    world.setScraping(true);
    run(10);
    world.setPrices("");

    run(25 * 60);

    assertThat(world.debits.missingByState()).containsOnlyKeys("written off");
  }

  /** In the window that starts at this minute of the world. */
  private long charged(String meter, int minute) {
    var start = World.START.plus(Duration.ofMinutes(minute));
    return world.debits.charged.entrySet().stream()
        .filter(
            entry ->
                entry.getKey().item().text().equals(meter)
                    && entry.getKey().window().start().equals(start))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  private void run(int minutes) {
    var process = world.process();
    for (int i = 0; i < minutes; i++) {
      world.pass(Duration.ofMinutes(1));
      process.run();
    }
  }
}
