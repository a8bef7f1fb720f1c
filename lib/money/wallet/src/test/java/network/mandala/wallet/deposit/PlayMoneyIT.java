package network.mandala.wallet.deposit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import network.mandala.accounting.money.Address;
import network.mandala.accounting.money.Network;
import network.mandala.ledger.deposit.JdbiPlayPayments;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The watcher credits play money from the chain that the bridge itself serves. */
class PlayMoneyIT {
  private static final Duration WHILE = Duration.ofSeconds(20);

  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private DepositRig rig;
  private JdbiPlayPayments payments;
  private String project;
  private String address;

  @BeforeEach
  void aProjectThatWaitsForPlayMoney() throws IOException {
    rig = new DepositRig(mysql.ledger(), Network.MAIN);
    rig.playMoney = true;
    payments = new JdbiPlayPayments(rig.ledger.database(), Network.MAIN);
    project = rig.project();
    rig.watch(Duration.ofSeconds(4));
    address = rig.deposits.findAddress(project).orElseThrow();
    rig.deposits.markAwaited(address, rig.clock.instant());
  }

  @Test
  void eachPaymentIsCreditedOnceAcrossRestarts() {
    payments.add(address, 500);
    rig.watch(WHILE);
    var first = payments.findTransaction(1).orElseThrow();
    rig.restart();
    payments.add(address, 500);
    payments.add(address, JdbiPlayPayments.MAX_SATOSHIS);
    rig.watch(WHILE);
    rig.restart();
    rig.watch(WHILE);

    assertThat(rig.balance(project)).isEqualTo(1000 + JdbiPlayPayments.MAX_SATOSHIS);
    assertThat(payments.findTransaction(1)).contains(first);
  }

  @Test
  void noWalletCanPayTheAddressAndARealPaymentIsNotWatched() {
    rig.chain.pay(rig.address(project), 700);
    rig.chain.mine(6);
    rig.watch(WHILE);

    assertThatThrownBy(() -> Address.parse(address)).hasMessageContaining("not a BSV address");
    assertThat(rig.index.asked()).isEmpty();
    assertThat(rig.balance(project)).isZero();
  }

  @Test
  void withRealServicesTheLedgerTakesNoMorePlayMoneyAndItsWalletHoldsNone() throws IOException {
    payments.add(address, 500_000);
    rig.watch(WHILE);
    rig.playMoney = false;
    rig.restart();
    payments.add(address, 1);
    rig.chain.pay(rig.address(project), 7000);
    rig.chain.mine(6);
    rig.watch();
    rig.sweep();

    assertThat(rig.deposits.findAddress(project)).contains(rig.address(project));
    assertThat(rig.index.asked()).noneMatch(asked -> asked.addresses().contains(address));
    assertThat(rig.balance(project)).isEqualTo(507_000);
    assertThat(rig.chain.balance(rig.provider)).isBetween(6900L, 7000L);
    assertThat(rig.check()).anyMatch(finding -> finding.detail().contains("play money"));

    rig.playMoney = true;
    rig.restart();
    rig.watch(WHILE);
    assertThat(rig.deposits.findAddress(project)).contains(address);
  }

  @Test
  void paymentsEndAtTheirLimit() {
    rig.sql("insert into play_payment values ('main', 9999, '%s', 1, null)".formatted(address));

    assertThat(payments.add(address, 1)).contains(JdbiPlayPayments.MAX_PAYMENTS);
    assertThat(payments.add(address, 1)).isEmpty();
  }
}
