package network.mandala.wallet.deposit;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.accounting.money.Network;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.wallet.MoneyMetrics;
import network.mandala.wallet.ProjectLog;
import network.mandala.wallet.chain.AddressIndex;
import network.mandala.wallet.chain.HeadersAtAddress;
import network.mandala.wallet.chain.RequestPace;
import network.mandala.wallet.chain.WalletKeys;
import network.mandala.wallet.payment.PaymentSettings;
import network.mandala.wallet.payment.Verifiers;
import network.mandala.wallet.spend.WalletSettings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the deposit watcher. Every replica calls {@link #step}; one at a time works. */
public final class Deposits implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Deposits.class);
  private static final Duration CALL = Duration.ofSeconds(10);

  /** How soon a new project has its address. */
  private static final Duration DERIVE = Duration.ofSeconds(1);

  private final List<WatchedChain> chains;
  private final List<PlayChain> playChains = new ArrayList<>();
  private final List<NetworkWatch> watches;
  private final List<DepositKeys> keys;
  private final Schedule schedule;
  private final LedgerDatabase database;
  private final JdbiLease lease;
  private final ProjectLog logs;
  private final MoneyMetrics metrics;
  private final Clock clock;
  private Instant steppedAt = Instant.EPOCH;
  private Instant publishAt = Instant.EPOCH;
  private Instant deriveAt = Instant.EPOCH;

  Deposits(
      PaymentSettings settings,
      WalletKeys walletKeys,
      LedgerDatabase database,
      ProjectLog logs,
      MoneyMetrics metrics,
      Clock clock,
      RequestPace pace)
      throws IOException {
    this.database = database;
    this.logs = logs;
    this.metrics = metrics;
    this.clock = clock;
    lease = new JdbiLease(database, clock);
    schedule = new Schedule(settings.deposits().interval());
    keys =
        settings.playMoney()
            ? List.of(DepositKeys.PLAY)
            : Stream.concat(Stream.of(walletKeys.current()), walletKeys.history().stream())
                .map(DepositKeys::of)
                .toList();
    chains = new ArrayList<>();
    if (settings.playMoney()) {
      log.warn("PLAY MONEY (payments.playMoney): members can top up their projects for nothing");
      for (var network : Network.values()) {
        playChains.add(new PlayChain(network, database, CALL, pace));
      }
    } else if (!settings.trustsTests()) {
      open(Network.MAIN, settings.main(), List.of(JdbiDeposits.ANYONE), pace);
      open(Network.TEST, settings.test(), settings.testPayers(), pace);
    }
    var terms =
        new DepositWork.Terms(keys.getFirst(), schedule, settings.deposits().largeSatoshis(), pace);
    watches =
        Stream.concat(chains.stream(), playChains.stream().map(PlayChain::watched))
            .filter(chain -> chain.index() != null)
            .map(chain -> watch(chain, terms))
            .toList();
  }

  /**
   * Contacts nobody yet.
   *
   * @throws IOException if the file of a token cannot be read
   */
  public static Deposits open(
      PaymentSettings settings,
      WalletKeys keys,
      LedgerDatabase database,
      ProjectLog logs,
      MoneyMetrics metrics,
      Clock clock)
      throws IOException {
    // One pace for both networks, since the index counts by caller.
    var pace = RequestPace.of(settings.deposits().requestsPerSecond());
    return new Deposits(settings, keys, database, logs, metrics, clock, pace);
  }

  private void open(
      Network network,
      PaymentSettings.@Nullable Services services,
      List<String> payers,
      RequestPace pace)
      throws IOException {
    if (services == null) {
      return;
    }
    // A Secret from before deposits has no such entry.
    var file = services.indexToken();
    var key = file != null && Files.exists(file) ? Verifiers.token(file) : "";
    chains.add(
        new WatchedChain(
            network,
            services.index() == null ? null : new AddressIndex(services.index(), key, CALL, pace),
            HeadersAtAddress.uncached(
                services.headers(), Verifiers.token(services.headersToken()), CALL),
            payers));
  }

  private NetworkWatch watch(WatchedChain chain, DepositWork.Terms terms) {
    return new NetworkWatch(
        chain,
        new AddressScan(chain, database, schedule, clock),
        new DepositWork(chain, database, terms, posted -> report(chain.network(), posted), clock),
        metrics,
        clock);
  }

  /** Does one piece of work, and returns whether more is due. For one thread. */
  public boolean step() {
    if (!watches.isEmpty() && !lease.acquire()) {
      publishAt = Instant.EPOCH;
      return false;
    }
    playChains.forEach(PlayChain::mineNew);
    var now = clock.instant();
    if (now.isBefore(steppedAt)) {
      publishAt = Instant.EPOCH;
      deriveAt = Instant.EPOCH;
      watches.forEach(NetworkWatch::forgetTimes);
    }
    steppedAt = now;
    if (now.isAfter(publishAt)) {
      Stream.of(Network.values()).forEach(this::publish);
      publishAt = now.plus(schedule.interval());
    }
    boolean more = now.isAfter(deriveAt) && !derive(now);
    for (var watch : watches) {
      more |= watch.step();
    }
    return more;
  }

  private void publish(Network network) {
    var addresses = new JdbiAddresses(database, network);
    watches.stream()
        .filter(watch -> watch.chain().network() == network)
        .findFirst()
        .ifPresentOrElse(
            watch -> {
              addresses.publish(watch.chain().payers(), keys.getFirst());
              addresses.resetDueAfter(clock.instant().plus(schedule.rarely()));
              watch.creditSwept();
            },
            addresses::withdraw);
  }

  /** False if more are left. */
  private boolean derive(Instant now) {
    boolean done = true;
    for (var watch : watches) {
      var addresses = new JdbiAddresses(database, watch.chain().network());
      for (var key : keys) {
        done &= addresses.derive(watch.chain().payers(), key, keys.getFirst(), now);
      }
    }
    deriveAt = done ? now.plus(DERIVE) : Instant.EPOCH;
    return done;
  }

  private void report(Network network, List<JdbiCredits.Posted> posted) {
    var sums =
        posted.stream()
            .collect(
                Collectors.groupingBy(
                    one -> List.of(one.txid(), one.projectId()),
                    Collectors.summingLong(JdbiCredits.Posted::satoshis)));
    sums.forEach(
        (key, satoshis) -> {
          var line =
              "Deposit %s of %d sat was %s"
                  .formatted(
                      key.getFirst(), Math.abs(satoshis), satoshis > 0 ? "credited" : "reversed");
          if (satoshis > 0) {
            metrics.credited(JdbiDeposits.word(network), satoshis);
          } else {
            metrics.reversed(JdbiDeposits.word(network), -satoshis);
            log.warn("Project {}: {}", key.getLast(), line);
          }
          logs.add(key.getLast(), line);
        });
  }

  /** Tests the services with the watcher's own clients. */
  public PaymentCheck check(Verifiers verifiers, WalletSettings wallet) {
    return new PaymentCheck(
        chains, () -> watches.isEmpty() || lease.isHeld(), verifiers, wallet, database, clock);
  }

  @Override
  public void close() {
    playChains.forEach(PlayChain::close);
    for (var chain : chains) {
      Optional.ofNullable(chain.index()).ifPresent(AddressIndex::close);
      chain.headers().close();
    }
    try {
      lease.release();
    } catch (LedgerUnavailable e) {
      log.debug("The watcher's lease is left to expire", e);
    }
  }
}
