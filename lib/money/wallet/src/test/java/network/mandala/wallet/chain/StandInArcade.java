package network.mandala.wallet.chain;

import java.io.IOException;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Predicate;

/** An Arcade with its Chaintracks, on a {@link StandInChain}. */
public final class StandInArcade extends StandInHeaders {
  private final Predicate<Transaction> miner;
  private volatile int behind;

  public StandInArcade(StandInChain chain, InetAddress address) throws IOException {
    this(chain, address, chain::accepts);
  }

  /** The miner decides about each transaction, and adds it to the chain if it accepts it. */
  StandInArcade(StandInChain chain, InetAddress address, Predicate<Transaction> miner)
      throws IOException {
    super(chain, address);
    this.miner = miner;
  }

  /** It has not seen the newest blocks. */
  public void lags(int blocks) {
    behind = blocks;
  }

  @Override
  Reply answer(Request request) throws IOException {
    var path = request.path();
    if (path.equals("/tx")) {
      var sent = FakeArc.Spent.read(JSON.writeValueAsBytes(request.body())).transaction();
      return miner.test(sent)
          ? new Reply(202, Map.of("txid", sent.id().hex(), "txStatus", "RECEIVED"))
          : new Reply(400, Map.of("error", "transaction failed validation", "status", 461));
    }
    return path.startsWith("/tx/")
        ? status(new TxId(path.substring("/tx/".length())))
        : super.answer(request);
  }

  @Override
  long tip() {
    return chain.tip() - behind;
  }

  private Reply status(TxId id) {
    if (chain.find(id).isEmpty()) {
      return new Reply(404, Map.of("error", "transaction not found"));
    }
    if (chain.findHeight(id).isEmpty()) {
      return new Reply(200, Map.of("txid", id.hex(), "txStatus", "SEEN_ON_NETWORK"));
    }
    var path = HexFormat.of().formatHex(chain.bump(id));
    return new Reply(200, Map.of("txid", id.hex(), "txStatus", "MINED", "merklePath", path));
  }
}
