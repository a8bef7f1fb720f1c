package network.mandala.wallet.spend;

import static java.util.Objects.requireNonNull;

import network.mandala.accounting.money.Network;
import network.mandala.ledger.archive.DamagedArchive;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.wallet.MoneyMetrics;
import network.mandala.wallet.chain.Destination;
import network.mandala.wallet.chain.WalletKeys;
import network.mandala.wallet.payment.Verifier;
import network.mandala.wallet.payment.Verifiers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wallet's background work. Replicas coordinate through the database, and any step may be
 * interrupted.
 */
public final class WalletJobs {
  private static final Logger log = LoggerFactory.getLogger(WalletJobs.class);
  private static final int AT_ONCE = 16;

  private final WalletSettings settings;
  private final Verifiers verifiers;
  private final JdbiUtxos utxos;
  private final JdbiSpends spends;
  private final JdbiFundings fundings;
  private final JdbiWithdrawalWork withdrawals;
  private final SpendWork work;

  public WalletJobs(
      WalletSettings settings,
      WalletKeys keys,
      Verifiers verifiers,
      LedgerDatabase database,
      MoneyMetrics metrics) {
    this.settings = settings;
    this.verifiers = verifiers;
    this.utxos = new JdbiUtxos(database, keys);
    this.spends = new JdbiSpends(database, keys);
    this.fundings = new JdbiFundings(database, spends);
    this.withdrawals =
        new JdbiWithdrawalWork(database, spends, verifiers, settings.rules().feePerKilobyte());
    this.work = new SpendWork(spends, verifiers, metrics);
  }

  /** Collects confirmed deposits, pays withdrawals, funds project keys, then sweeps. */
  public void runOnce() {
    runOnce(() -> {});
  }

  /** The same, with a step before outputs are chosen. */
  public void runOnce(Runnable afterCollecting) {
    while (utxos.collect() > 0) {
      log.debug("Deposits are in the wallet");
    }
    afterCollecting.run();
    withdrawals.due().forEach(withdrawals::advance);
    for (var network : Network.values()) {
      fund(network);
    }
    sweep(Network.MAIN, settings.main());
    sweep(Network.TEST, settings.test());
  }

  /** Takes a turn early if a withdrawal or refund is due, because a person waits for those. */
  public void runForWithdrawals(Runnable afterCollecting) {
    if (!withdrawals.due().isEmpty()) {
      runOnce(afterCollecting);
    }
  }

  private void fund(Network network) {
    if (!(verifiers.of(network) instanceof Verifier.Chain)) {
      return;
    }
    for (long id : fundings.waiting(network, AT_ONCE)) {
      try {
        fundings
            .pay(network, id, settings.rules().feePerKilobyte())
            .ifPresent(
                spend -> log.info("A project's key is funded with {}", spend.transaction().id()));
      } catch (JdbiFundings.TooPoor e) {
        fundings.waits(id, requireNonNull(e.getMessage()));
      } catch (DamagedArchive e) {
        log.warn("Funding {} waits: {}", id, e.getMessage());
        fundings.waits(id, "the project's history cannot be read: ask the provider");
      }
    }
  }

  private void sweep(Network network, @Nullable Destination to) {
    if (to != null && verifiers.of(network) instanceof Verifier.Chain) {
      spends
          .sweep(network, to, settings.rules())
          .ifPresent(
              spend ->
                  log.info(
                      "The wallet of {} is swept with {}",
                      JdbiUtxos.word(network),
                      spend.transaction().id()));
    }
  }

  /** Broadcasts or checks due transactions and returns how many. */
  public int follow() {
    var due = spends.claim(AT_ONCE);
    due.forEach(work::advance);
    return due.size();
  }
}
