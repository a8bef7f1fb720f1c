package network.mandala.wallet.deposit;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import network.mandala.accounting.money.Network;
import network.mandala.fixtures.Clocks;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.ledger.deposit.PaymentFinding;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.wallet.MoneyMetrics;
import network.mandala.wallet.chain.Destination;
import network.mandala.wallet.chain.RequestPace;
import network.mandala.wallet.chain.StandInArcade;
import network.mandala.wallet.chain.StandInChain;
import network.mandala.wallet.chain.StandInIndex;
import network.mandala.wallet.chain.WalletKeys;
import network.mandala.wallet.payment.PaymentSettings;
import network.mandala.wallet.payment.Verifiers;
import network.mandala.wallet.spend.WalletJobs;
import network.mandala.wallet.spend.WalletSettings;
import org.jspecify.annotations.Nullable;

/** The watcher on a real ledger and a stand-in chain, in simulated time. */
final class DepositRig implements AutoCloseable {
  static final WalletKey KEY = WalletKey.parse("11".repeat(32));
  static final long LARGE = 100_000_000;

  /** As the bridge's task does when nothing was due. */
  private static final Duration IDLE = Duration.ofSeconds(2);

  final Ledger ledger;
  final JdbiDeposits deposits;
  final StandInChain chain;
  final StandInIndex index;
  final StandInArcade arcade;
  final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  final String provider;
  final Clock clock = Clocks.of(() -> this.now);
  WalletKeys keys = new WalletKeys(KEY, List.of());
  List<String> testPayers = List.of();
  boolean playMoney;
  @Nullable Path indexKey;
  @Nullable URI indexUrl;
  URI headersUrl;

  private final Network network;
  private final List<Runnable> closing = new ArrayList<>();
  private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
  private @Nullable Deposits watcher;

  /** Forgets the addresses of earlier tests. */
  DepositRig(Ledger ledger, Network network) throws IOException {
    this.ledger = ledger;
    this.network = network;
    deposits = new JdbiDeposits(ledger.database());
    chain = new StandInChain(network);
    index = new StandInIndex(chain, InetAddress.getLoopbackAddress(), clock);
    arcade = new StandInArcade(chain, InetAddress.getLoopbackAddress());
    indexUrl = index.url();
    headersUrl = arcade.url();
    provider = DepositKeys.of(WalletKey.parse("33".repeat(32))).address("own", network);
    sql("update project set network = 'gone'");
    sql("update bridge_coin set network = 'gone'");
    List.of("deposit", "deposit_sighting", "deposit_address", "play_payment")
        .forEach(table -> sql("delete from " + table));
  }

  void sql(String statement) {
    ledger.database().inOneStatement(tx -> tx.execute(statement));
  }

  /** The ID of a new project. */
  String project() {
    var id = UUID.randomUUID().toString().replace("-", "");
    ledger
        .projects()
        .register(new LedgerProject(id, "p" + id, "n" + id, id, network, List.of(), Contacts.NONE));
    return id;
  }

  /** From the key alone. */
  String address(String project) {
    return DepositKeys.of(keys.current()).address(project, network);
  }

  long balance(String project) {
    return ledger.accounts().balance(project).value();
  }

  PaymentSettings settings() {
    var services =
        new PaymentSettings.Services(arcade.url(), null, headersUrl, null, indexUrl, indexKey);
    return new PaymentSettings(
        false,
        Duration.ofMinutes(15),
        Long.MAX_VALUE,
        Duration.ofSeconds(5),
        network == Network.MAIN ? services : null,
        network == Network.TEST ? services : null,
        testPayers,
        null,
        new PaymentSettings.Deposits(Duration.ofMinutes(1), 3, LARGE),
        playMoney);
  }

  Deposits replica(LedgerDatabase database) {
    try {
      var pace = new RequestPace(3, clock, this::pass);
      return new Deposits(
          settings(), keys, database, (_, _) -> {}, new MoneyMetrics(metrics), clock, pace);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The next run has a new process, with the settings as they are then. */
  void restart() {
    if (watcher != null) {
      watcher.close();
      watcher = null;
      pass(IDLE);
    }
  }

  private Deposits watcher() {
    watcher = watcher == null ? replica(ledger.database()) : watcher;
    return watcher;
  }

  void pass(Duration time) {
    now = now.plus(time);
  }

  /** Long enough for every address that is asked at the usual interval. */
  void watch() {
    watch(Duration.ofSeconds(80));
  }

  void watch(Duration time) {
    for (var end = now.plus(time); now.isBefore(end); ) {
      step(watcher());
    }
  }

  void step(Deposits replica) {
    pass(replica.step() ? Duration.ofMillis(1) : IDLE);
  }

  Verifiers verifiers() throws IOException {
    var verifiers = Verifiers.open(settings());
    closing.add(verifiers::close);
    return verifiers;
  }

  private WalletSettings wallet() {
    var to = Destination.parse(provider, network);
    return new WalletSettings(
        to, to, new WalletSettings.SweepRules(1, 0, 100), 500, Duration.ofMinutes(1));
  }

  /** Sweeps the wallet to the provider, and mines that. */
  void sweep() throws IOException {
    var jobs =
        new WalletJobs(wallet(), keys, verifiers(), ledger.database(), MoneyMetrics.unseen());
    jobs.runOnce();
    jobs.follow();
    chain.mine(1);
    sql("update bridge_spend set due_at = utc_timestamp(6) where due_at is not null");
    jobs.follow();
  }

  PaymentCheck checker() throws IOException {
    return checker(watcher());
  }

  PaymentCheck checker(Deposits replica) throws IOException {
    return replica.check(verifiers(), wallet());
  }

  List<PaymentFinding> check() throws IOException {
    return checker().run();
  }

  @Override
  public void close() {
    restart();
    closing.forEach(Runnable::run);
    index.close();
    arcade.close();
  }
}
