package network.mandala.wallet.chain;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.Network;

/**
 * The stand-ins of ARC, the headers and the index in front of the published wallet's mock chain.
 * They know only the transactions that this chain has accepted, and only its blocks.
 */
public final class MockChainServices implements AutoCloseable {
  /** The chain that a wallet keeps for its own tests. */
  public interface MockChain {
    Network network();

    /** Returns whether the chain has accepted the transaction. */
    boolean broadcast(Transaction transaction);

    List<Transaction> unmined();

    void mine();

    List<TxId> newestBlock();
  }

  private final MockChain wallet;
  private final StandInChain copy;
  private final StandInArcade arcade;
  private final StandInAddressIndex index;

  public MockChainServices(MockChain wallet) throws IOException {
    this.wallet = wallet;
    copy = new StandInChain(wallet.network());
    copy.append(wallet.newestBlock());
    arcade = new StandInArcade(copy, InetAddress.getLoopbackAddress(), this::broadcast);
    index =
        new StandInAddressIndex(copy, InetAddress.getLoopbackAddress()) {
          @Override
          Reply answer(Request request) {
            copyUnmined();
            return super.answer(request);
          }
        };
  }

  /** The bridge's configuration under {@code payments.main} or {@code payments.test}. */
  public Map<String, String> urls() {
    var headers = arcade.url().toString();
    return Map.of("arcUrl", headers, "headersUrl", headers, "indexUrl", index.url().toString());
  }

  public synchronized void mine(int count) {
    for (int i = 0; i < count; i++) {
      copyUnmined();
      wallet.mine();
      copy.append(wallet.newestBlock());
    }
  }

  /** Mined or not. */
  public long balance(String address) {
    copyUnmined();
    return copy.balance(address);
  }

  private synchronized boolean broadcast(Transaction transaction) {
    boolean accepted = wallet.broadcast(transaction);
    copyUnmined();
    return accepted;
  }

  private synchronized void copyUnmined() {
    wallet.unmined().forEach(copy::resend);
  }

  @Override
  public void close() {
    index.close();
    arcade.close();
  }
}
