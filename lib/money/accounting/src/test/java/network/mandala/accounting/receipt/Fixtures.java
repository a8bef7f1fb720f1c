package network.mandala.accounting.receipt;

import java.time.Duration;
import java.time.Instant;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.money.Satoshis;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.accounting.usage.Window;
import network.mandala.identity.PrivateKey;

/** The tests of receipts share these values. */
final class Fixtures {
  /** This key signed the fuzz test's saved inputs. */
  static final PrivateKey NODE_KEY = PrivateKey.parse("%064x".formatted(101));

  static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
  static final Duration FIVE_MINUTES = Duration.ofMinutes(5);
  static final MeterItem CPU = MeterItem.of(Meter.CPU);
  static final MeterItem MEMORY = MeterItem.of(Meter.MEMORY);

  private Fixtures() {}

  static Satoshis sat(long value) {
    return Satoshis.of(value);
  }

  static Millisatoshis msat(long value) {
    return Millisatoshis.of(value);
  }

  /** Returns the n-th window of five minutes after noon. */
  static Window window(int n) {
    return new Window(NOON.plus(FIVE_MINUTES.multipliedBy(n)), FIVE_MINUTES);
  }
}
