package network.mandala.wallet.deposit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import network.mandala.accounting.money.Network;
import network.mandala.bucket.SeaweedFs;
import network.mandala.ledger.backup.JdbiBackup;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.wallet.spend.ArchiveTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class DepositRestoreIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();
  @RegisterExtension static final SeaweedFs S3 = new SeaweedFs();

  @Test
  void depositsAfterTheBackupAreCreditedAgainWhetherSweptOrNot(@TempDir Path bucket)
      throws IOException {
    for (var setting : S3.variables().entrySet()) {
      Files.writeString(bucket.resolve(setting.getKey()), setting.getValue());
    }
    var database = mysql.ledger().database();
    try (var rig = new DepositRig(mysql.ledger(), Network.MAIN)) {
      var project = rig.project();
      var dump = new ByteArrayOutputStream();
      int version = new JdbiBackup(database).dump(dump);
      rig.chain.pay(rig.address(project), 9000);
      rig.chain.mine(6);
      rig.watch(Duration.ofSeconds(10));
      rig.sweep();
      new ArchiveTask(bucket, rig.keys, database, id -> "mandala-project-" + id, rig.metrics).run();
      assertThat(rig.chain.balance(rig.address(project))).isZero();
      rig.chain.pay(rig.address(project), 500);
      rig.chain.mine(1);
      rig.restart();

      new JdbiBackup(database).restore(version, new ByteArrayInputStream(dump.toByteArray()));
      var archive =
          new ArchiveTask(bucket, rig.keys, database, id -> "mandala-project-" + id, rig.metrics);
      archive.run();
      rig.watch(Duration.ofSeconds(20));
      archive.recoverSpends();

      assertThat(rig.balance(project)).isEqualTo(9500);
      var wallet = mysql.ledger().wallets().funds().getFirst();
      assertThat(wallet.confirmed().value()).as("the swept one is not spent again").isZero();
      assertThat(wallet.unconfirmed().value()).isEqualTo(500);
    }
  }
}
