package network.mandala.wallet.spend;

import static network.mandala.ledger.Fixtures.openAccount;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.bucket.Bucket;
import network.mandala.bucket.SeaweedFs;
import network.mandala.identity.TokenKeys;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.call.KeyAccount;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.wallet.MoneyMetrics;
import network.mandala.wallet.chain.Transaction;
import network.mandala.wallet.chain.WalletKeys;
import network.mandala.wallet.payment.Payments;
import network.mandala.wallet.payment.Verifiers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The second ledger is a backup from before the payment, and before its project. */
class WalletArchiveIT {
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();
  @RegisterExtension static final SeaweedFs S3 = new SeaweedFs();
  private static final WalletKeys KEYS = new WalletKeys(PlayWallet.NODE, List.of());

  private final Ledger lost = Ledger.open(MYSQL.another());
  private final Ledger restored = Ledger.open(MYSQL.another());
  private Bucket bucket;
  private PlayWallet before;
  private PlayWallet after;

  @BeforeEach
  void start() throws IOException {
    lost.database().migrate();
    restored.database().migrate();
    bucket = SeaweedFs.open(S3.variables());
    before = new PlayWallet(lost.database());
    after = new PlayWallet(restored.database());
  }

  @AfterEach
  void stop() {
    before.close();
    after.close();
    bucket.close();
    lost.close();
    restored.close();
  }

  @Test
  void aPaymentAfterTheBackupIsCreditedOnceAndCanBeSpent() throws IOException {
    var deposit = before.deposit(9000);

    recover(deposit);
    recover(deposit);

    assertThat(restored.accounts().balance("project").value()).isEqualTo(9000);
    assertSwept(deposit);
    assertThat(restored.audit(List.of()).run().findings()).isEmpty();
  }

  @Test
  void aPaymentForCallsBecomesCreditOfItsKeyAgainAndNoProject() throws IOException {
    var account = new KeyAccount(PlayWallet.PAYER.publicKey(), Network.MAIN);
    var deposit = before.deposit(9000);
    lost.database()
        .read(sql -> sql.execute("update bridge_payment set project_id = ?", account.id()));

    recover(deposit);

    assertThat(restored.accounts().balance(account.id()).value()).isEqualTo(9000);
    assertThat(restored.projects().open()).isEmpty();
    assertSwept(deposit);
  }

  @Test
  void aFundingFromAfterTheBackupIsChargedOnceAndItsChangeCanBeSpent() throws IOException {
    var deposit = before.deposit(9000);
    openAccount(lost, "project", "project", Network.MAIN);
    lost.journal().credit("project", Satoshis.of(9000), "paid", "paid", "tenant");
    new Fundings(lost.database(), 500)
        .request("project", Network.MAIN, PlayWallet.PAYER.publicKey());
    before.keeper().runOnce();
    before.keeper().follow();
    var funding = before.spending(List.of(deposit)).getFirst();
    after.arc.says(funding.id(), "MINED");
    new Fundings(restored.database(), 500)
        .request("project", Network.MAIN, PlayWallet.PAYER.publicKey());

    recover(deposit);
    after.keeper().runOnce();
    after.keeper().follow();

    assertSwept(funding);
    assertThat(restored.accounts().balance("project").value()).isEqualTo(8500);
    assertThat(after.spending(List.of(deposit))).allMatch(spend -> spend.id().equals(funding.id()));
  }

  @Test
  void aBucketThatRefusesToOverwriteStopsOnlyAPaymentThatItLacks() throws IOException {
    var archive = new WalletArchive(bucket, KEYS, lost.database(), id -> "mandala-project-" + id);
    var stored = before.deposit(9000);
    archive.synchronize();
    lost.database().read(sql -> sql.execute("update bridge_payment set archived = false"));
    S3.refuse("PutObject", "*/" + stored.id());

    archive.synchronize();
    assertThat(new JdbiArchive(lost.database()).unarchived(JdbiArchive.Kind.PAYMENT)).isEmpty();

    S3.refuse("PutObject", "*/" + before.deposit(8000).id());
    assertThatThrownBy(archive::synchronize).hasMessageContaining("cannot write");
    S3.refuse("PutObject", "nothing");
  }

  @Test
  void anInstallationWithAnotherKeyRecoversNothing() throws IOException {
    before.deposit(9000);
    new WalletArchive(bucket, KEYS, lost.database(), id -> "mandala-project-" + id).synchronize();

    new WalletArchive(
            bucket,
            new WalletKeys(PlayWallet.PAYER, List.of()),
            restored.database(),
            id -> "mandala-project-" + id)
        .synchronize();

    assertThat(restored.projects().open()).isEmpty();
  }

  private void recover(Transaction deposit) throws IOException {
    new WalletArchive(bucket, KEYS, lost.database(), id -> "mandala-project-" + id).synchronize();
    var archive =
        new WalletArchive(bucket, KEYS, restored.database(), id -> "mandala-project-" + id);
    archive.synchronize();
    after.arc.says(deposit.id(), "MINED");
    var clock = Clock.systemUTC();
    var _ =
        new Payments(
                KEYS,
                new TokenKeys(List.of(new byte[TokenKeys.BYTES])),
                Duration.ofMinutes(1),
                new Verifiers(after.chain, after.chain),
                restored.database(),
                (_, _) -> {},
                MoneyMetrics.unseen(),
                clock,
                new SecureRandom())
            .due()
            .getAsBoolean();
    after.keeper().runOnce(archive::recoverSpends);
    after.keeper().follow();
  }

  private void assertSwept(Transaction source) {
    assertThat(after.spending(List.of(source)))
        .singleElement()
        .satisfies(
            sweep -> {
              assertThat(PlayWallet.evidence(sweep, List.of(source)).unchecked()).isZero();
              assertThat(sweep.outputs().getFirst().script())
                  .isEqualTo(PlayWallet.PROVIDER.script());
            });
  }
}
