package network.mandala.wallet.deposit;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.PlayAddress;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.ledger.deposit.JdbiPlayPayments;
import network.mandala.wallet.chain.AddressIndex;
import network.mandala.wallet.chain.HeadersAtAddress;
import network.mandala.wallet.chain.RequestPace;
import network.mandala.wallet.chain.StandInAddressIndex;
import network.mandala.wallet.chain.StandInChain;
import network.mandala.wallet.chain.StandInHeaders;
import network.mandala.wallet.chain.TxOutput;

/**
 * A stand-in chain that the watcher asks on loopback, as it asks the real services. Its blocks
 * follow from the ledger's play payments alone, so replicas and restarts agree. It is for one
 * thread.
 */
final class PlayChain implements AutoCloseable {
  private final JdbiPlayPayments payments;
  private final StandInChain chain;
  private final StandInAddressIndex index;
  private final StandInHeaders headers;
  private final WatchedChain watched;
  private int mined;

  PlayChain(Network network, LedgerDatabase database, Duration timeout, RequestPace pace)
      throws IOException {
    payments = new JdbiPlayPayments(database, network);
    chain = new StandInChain(network, "play money " + network);
    var loopback = InetAddress.ofLiteral("127.0.0.1");
    index = new StandInAddressIndex(chain, loopback);
    headers = new StandInHeaders(chain, loopback);
    watched =
        new WatchedChain(
            network,
            new AddressIndex(index.url(), "", timeout, pace),
            HeadersAtAddress.uncached(headers.url(), "", timeout),
            List.of(JdbiDeposits.ANYONE));
  }

  WatchedChain watched() {
    return watched;
  }

  /** Gives each new payment enough blocks to be final. */
  void mineNew() {
    for (var payment : payments.after(mined)) {
      var id =
          chain.pay(
              List.of(
                  new TxOutput(payment.satoshis(), PlayAddress.lockingScript(payment.address()))));
      chain.mine(DepositStep.FINAL_DEPTH);
      mined = payment.position();
      payments.markMined(mined, id.hex());
    }
  }

  @Override
  public void close() {
    watched.requireIndex().close();
    watched.headers().close();
    index.close();
    headers.close();
  }
}
