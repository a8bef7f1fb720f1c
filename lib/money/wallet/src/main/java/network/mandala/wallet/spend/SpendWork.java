package network.mandala.wallet.spend;

import static java.util.Objects.requireNonNull;

import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mandala.wallet.MoneyMetrics;
import network.mandala.wallet.chain.Blocks;
import network.mandala.wallet.chain.BroadcastStatus;
import network.mandala.wallet.chain.ChainServiceUnavailable;
import network.mandala.wallet.chain.TxInput;
import network.mandala.wallet.chain.TxOutput;
import network.mandala.wallet.payment.Verifier;
import network.mandala.wallet.payment.Verifiers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Broadcasts or checks a wallet transaction and stores the result. Crashes and concurrent runs are
 * safe, because its bytes never change.
 */
final class SpendWork {
  private static final Logger log = LoggerFactory.getLogger(SpendWork.class);

  private final JdbiSpends spends;
  private final Verifiers verifiers;
  private final MoneyMetrics metrics;

  SpendWork(JdbiSpends spends, Verifiers verifiers, MoneyMetrics metrics) {
    this.spends = spends;
    this.verifiers = verifiers;
    this.metrics = metrics;
  }

  /**
   * @param spend whose lease the caller has
   * @return as it is afterward
   */
  Spend advance(Spend spend) {
    try {
      if (!(verifiers.of(spend.network()) instanceof Verifier.Chain chain)) {
        return postponed(spend, "payment verification is no longer configured for this network");
      }
      var report = report(chain, spend);
      var after = spends.apply(spend, now -> SpendStep.of(now, report));
      publish(spend, after);
      return after;
    } catch (ChainServiceUnavailable e) {
      log.warn("Transaction {} is pending: {}", spend.transaction().id(), e.getMessage());
      return postponed(spend, requireNonNull(e.getMessage()));
    }
  }

  private Spend postponed(Spend spend, String why) {
    return spends.apply(spend, now -> SpendStep.silence(now, why));
  }

  private BroadcastStatus report(Verifier.Chain chain, Spend spend) {
    var id = spend.transaction().id();
    if (spend.state() != SpendState.SIGNED) {
      var report = chain.broadcaster().status(id);
      if (!(report instanceof BroadcastStatus.NotKnown)) {
        return Blocks.verified(chain.headers(), id, report);
      }
    }
    return Blocks.verified(
        chain.headers(), id, chain.broadcaster().submit(spend.transaction(), spent(spend)));
  }

  private Function<TxInput, TxOutput> spent(Spend spend) {
    var outputs =
        spends.utxos(spend).stream()
            .collect(
                Collectors.toMap(
                    utxo -> utxo.transaction() + ":" + utxo.index(), StoredUtxo::output));
    return input -> outputs.get(input.source() + ":" + input.index());
  }

  private void publish(Spend before, Spend after) {
    if (before.state() == after.state()) {
      return;
    }
    metrics.spend(JdbiUtxos.word(after.network()), after.state().name().toLowerCase(Locale.ROOT));
    var id = after.transaction().id();
    switch (after.state()) {
      case MINED -> log.info("Wallet transaction {} is confirmed", id);
      case REFUSED ->
          log.warn(
              "Wallet transaction {} was refused and its inputs are released: {}", id, after.why());
      case CONTESTED ->
          log.warn("Wallet transaction {} conflicts with another: {}", id, after.why());
      case REJECTED ->
          log.warn(
              "Wallet transaction {} was rejected; watching for some hours in case it is "
                  + "mined: {}",
              id,
              after.why());
      case SIGNED, SENT, SEEN -> log.debug("The transaction {} is {}", id, after.state());
    }
  }
}
