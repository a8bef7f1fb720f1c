package network.mandala.wallet.deposit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import network.mandala.accounting.money.Network;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Counts requests in simulated time, so the machine's speed plays no part. */
class DepositRateIT {
  private static final int PROJECTS = 10_000;

  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @Test
  void tenThousandAddressesAreWatchedWithinTheFreeRateAndAnAwaitedOneIsAskedFirst()
      throws IOException {
    try (var rig = new DepositRig(mysql.ledger(), Network.MAIN)) {
      var project = rig.project();
      rig.sql(
          """
          insert into project (project_id, name, namespace, display_name, network, alerts_at, contacts, registered_at)
          with recursive n (i) as (select 0 union all select i + 1 from n where i < 99)
          select concat('p', a.i, '-', b.i), '', '', '', 'main', '[]', '{}', utc_timestamp()
          from n a, n b limit %d
          """
              .formatted(PROJECTS - 1));
      var start = rig.clock.instant();
      var seen = new HashSet<String>();
      while (seen.size() < PROJECTS && since(start, rig).toMinutes() < 10) {
        rig.watch(Duration.ofSeconds(1));
        rig.index.asked().forEach(asked -> seen.addAll(asked.addresses()));
      }
      var round = since(start, rig);
      int requests = rig.index.asked().size();

      var address = rig.address(project);
      var waiting = rig.clock.instant();
      rig.deposits.markAwaited(address, waiting);
      rig.chain.pay(address, 1000);
      rig.chain.mine(1);
      while (rig.balance(project) == 0 && since(waiting, rig).toMinutes() < 10) {
        rig.watch(Duration.ofMillis(1));
      }

      System.out.printf(
          "%d addresses: %d requests in %d s; an awaited payment is credited after %d ms%n",
          seen.size(), requests, round.toSeconds(), since(waiting, rig).toMillis());
      assertThat(seen).hasSize(PROJECTS);
      assertThat(requests).isLessThan(PROJECTS / 20 + 10);
      assertThat(rig.index.refused()).isZero();
      assertThat(rig.index.asked().get(requests).addresses()).containsExactly(address);
      assertThat(rig.index.asked().size() - requests)
          .as("requests until the credit")
          .isLessThan(12);
    }
  }

  private static Duration since(Instant start, DepositRig rig) {
    return Duration.between(start, rig.clock.instant());
  }
}
