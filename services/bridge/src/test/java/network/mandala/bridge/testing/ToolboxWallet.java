package network.mandala.bridge.testing;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mandala.accounting.money.Network;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.wallet.chain.MockChainServices.MockChain;
import network.mandala.wallet.chain.Transaction;
import network.mandala.wallet.chain.TxId;

/**
 * The published {@code @bsv/wallet-toolbox} behind the HTTP interface of BSV Desktop, and the mock
 * chain on which it pays. Thread-safe.
 */
public final class ToolboxWallet implements MockChain, AutoCloseable {
  private static final int USUAL_PORT = 3321;

  private final NodeProgram program;
  private final Network network;
  private final int port;

  private ToolboxWallet(WalletKey key, Network network, int port) throws IOException {
    this.network = network;
    var chain = network.name().toLowerCase(Locale.ROOT);
    program = NodeProgram.start("wallet-server.mjs", key.exportHex(), chain, String.valueOf(port));
    this.port = program.read().get("port").intValue();
  }

  /** On testnet, where published command lines look for a wallet. Only one can be there. */
  public static ToolboxWallet onUsualPort(WalletKey key) throws IOException {
    return new ToolboxWallet(key, Network.TEST, USUAL_PORT);
  }

  public static ToolboxWallet onFreePort(WalletKey key, Network network) throws IOException {
    return new ToolboxWallet(key, network, 0);
  }

  public String url() {
    return "http://127.0.0.1:" + port;
  }

  @Override
  public Network network() {
    return network;
  }

  /** The satoshis of each payment in its history. */
  public List<Long> payments() {
    return ask("payments").valueStream().map(JsonNode::longValue).toList();
  }

  /** From now on, the chain refuses to spend any coin that exists. */
  public void spendElsewhere() {
    ask("spendElsewhere");
  }

  /** Whether the chain accepts it, or did so before. */
  @Override
  public boolean broadcast(Transaction transaction) {
    var hex = HexFormat.of().formatHex(transaction.bytes());
    return ask(Map.of("ask", "broadcast", "hex", hex)).booleanValue();
  }

  /** What the chain has accepted since its newest block. */
  @Override
  public List<Transaction> unmined() {
    return ask("unmined")
        .valueStream()
        .map(hex -> Transaction.parse(HexFormat.of().parseHex(hex.asText())))
        .toList();
  }

  @Override
  public void mine() {
    ask("mine");
  }

  @Override
  public List<TxId> newestBlock() {
    return ask("block").valueStream().map(id -> new TxId(id.asText())).toList();
  }

  private JsonNode ask(String question) {
    return ask(Map.of("ask", question));
  }

  private synchronized JsonNode ask(Map<String, String> question) {
    try {
      program.write(question);
      return program.read();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    program.close();
  }
}
