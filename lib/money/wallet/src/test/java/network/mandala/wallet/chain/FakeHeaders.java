package network.mandala.wallet.chain;

import static network.mandala.fixtures.StubServer.respond;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.fixtures.StubServer;

/**
 * A Block Headers Service as far as this node asks it: {@code POST /api/v1/chain/merkleroot/verify}
 * with [{merkleRoot, blockHeight}] and a bearer token answers {confirmationState, confirmations},
 * the worst of all and each; {@code GET /api/v1/chain/tip/longest} answers {height}. It knows no
 * chain: every root up to its tip is right, but those that a test names. As the real one, it calls
 * a root invalid that is more than 6 blocks above its tip, and leaves out what its database does
 * not answer.
 */
public final class FakeHeaders implements AutoCloseable {
  public static final String TOKEN = "token of headers";

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final int MOST_ABOVE_TIP = 6;
  private static final List<String> FROM_GOOD_TO_BAD =
      List.of("CONFIRMED", "UNABLE_TO_VERIFY", "INVALID");

  private final StubServer server = StubServer.startConcurrent();
  private final Set<String> wrong = ConcurrentHashMap.newKeySet();
  private volatile String every = "CONFIRMED";
  private volatile long tip = PlayCoins.HEIGHT + 100;
  private volatile boolean databaseFails;
  private volatile int status = 200;

  public FakeHeaders() throws IOException {
    server.on("/api/v1/chain/merkleroot/verify", this::verify);
    server.on("/api/v1/chain/tip/longest", this::tip);
  }

  public URI url() {
    return URI.create(server.url());
  }

  /** This root is not on the longest chain. */
  public void denies(TxId root) {
    wrong.add(root.hex());
  }

  /** What it says of roots that it does not deny. */
  public void saysOfAll(String state) {
    every = state;
  }

  /** The highest block that it knows. */
  public void isAt(long height) {
    tip = height;
  }

  /** It answers all the same, about nothing. */
  public void databaseFails(boolean now) {
    databaseFails = now;
  }

  public void answersWith(int httpStatus) {
    status = httpStatus;
  }

  private void verify(HttpExchange exchange) throws IOException {
    var asked = JSON.readTree(exchange.getRequestBody());
    if (!("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("authorization"))) {
      exchange.sendResponseHeaders(401, -1);
      return;
    }
    var confirmations = JSON.createArrayNode();
    var worst = "CONFIRMED";
    for (var one : asked) {
      if (!one.get("blockHeight").isIntegralNumber()) {
        exchange.sendResponseHeaders(400, -1);
        return;
      }
      if (databaseFails) {
        continue;
      }
      var state = state(one.get("merkleRoot").textValue(), one.get("blockHeight").longValue());
      confirmations
          .addObject()
          .put("blockHash", state.equals("CONFIRMED") ? "00".repeat(32) : "")
          .put("blockHeight", one.get("blockHeight").longValue())
          .put("merkleRoot", one.get("merkleRoot").textValue())
          .put("confirmation", state);
      int known = FROM_GOOD_TO_BAD.indexOf(state);
      worst = known < 0 || known > FROM_GOOD_TO_BAD.indexOf(worst) ? state : worst;
    }
    send(
        exchange,
        JSON.createObjectNode()
            .put("confirmationState", worst)
            .set("confirmations", confirmations));
  }

  private String state(String root, long height) {
    if (wrong.contains(root)) {
      return "INVALID";
    }
    if (height <= tip) {
      return every;
    }
    return height - tip <= MOST_ABOVE_TIP ? "UNABLE_TO_VERIFY" : "INVALID";
  }

  private void tip(HttpExchange exchange) throws IOException {
    send(exchange, JSON.createObjectNode().put("state", "LONGEST_CHAIN").put("height", tip));
  }

  private void send(HttpExchange exchange, JsonNode reply) throws IOException {
    var body = JSON.writeValueAsBytes(reply);
    respond(exchange, status, body);
  }

  @Override
  public void close() {
    server.close();
  }
}
