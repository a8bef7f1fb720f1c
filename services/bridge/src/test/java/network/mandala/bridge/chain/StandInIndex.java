package network.mandala.bridge.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * WhatsOnChain on a {@link StandInChain}, with its documented limits: three requests a second, 20
 * addresses or transactions a request, 20 mined or 100 unmined outputs an address, pages by token,
 * null for an empty list or a missing proof, and a key without "Bearer".
 */
public final class StandInIndex extends StandInServer {
  public static final String KEY = "mainnet_of_the_test";

  private static final int FREE_RATE = 3;
  private static final int MAX_ITEMS = 20;

  private final StandInChain chain;
  private final Clock clock;
  private final List<Asked> asked = new ArrayList<>();
  private int refused;
  private volatile Lie lie = Lie.NONE;

  /** What a dishonest service could say. */
  public enum Lie {
    NONE,
    /** It lists a hundred times the amounts. */
    AMOUNTS,
    /** It calls unmined transactions mined, with a proof that it makes up. */
    PROOFS,
    /** It returns bytes with a larger amount. */
    BYTES,
    /** It knows nothing. */
    SILENCE
  }

  /** One request, with the addresses that it named. */
  public record Asked(Instant at, String path, List<String> addresses, String authorization) {}

  public StandInIndex(StandInChain chain, InetAddress address, Clock clock) throws IOException {
    super(address, "/v1/bsv/" + chain.network().name().toLowerCase(Locale.ROOT));
    this.chain = chain;
    this.clock = clock;
  }

  public void tells(Lie told) {
    lie = told;
  }

  public synchronized List<Asked> asked() {
    return List.copyOf(asked);
  }

  /** Requests beyond the free rate. */
  public synchronized int refused() {
    return refused;
  }

  @Override
  synchronized Reply answer(Request request) {
    var now = clock.instant();
    var addresses = request.body().path("addresses").valueStream().map(JsonNode::asText).toList();
    asked.add(new Asked(now, request.path(), addresses, request.authorization()));
    if (request.authorization() != null) {
      return request.authorization().equals(KEY) ? route(request) : new Reply(401, "Unauthorized");
    }
    if (asked.size() > FREE_RATE
        && asked.get(asked.size() - 1 - FREE_RATE).at().isAfter(now.minusSeconds(1))) {
      refused++;
      return new Reply(429, "Too Many Requests");
    }
    return route(request);
  }

  private Reply route(Request request) {
    var parts = request.path().split("/");
    var path = request.path().replaceFirst("^/(address|tx|block)/[^/]+", "/$1/*");
    return switch (request.method() + " " + path) {
      case "POST /addresses/confirmed/unspent" ->
          bulk(request, "addresses", address -> page(address, true, 0, MAX_ITEMS));
      case "POST /addresses/unconfirmed/unspent" ->
          bulk(request, "addresses", address -> page(address, false, 0, 100));
      case "GET /address/*/confirmed/unspent" ->
          new Reply(
              200,
              page(parts[2], true, number(request, "token", 0), number(request, "limit", 10_000)));
      case "POST /txs/hex" -> bulk(request, "txids", id -> withBytes(new TxId(id)));
      case "POST /txs/status" -> bulk(request, "txids", id -> status(new TxId(id)));
      case "GET /tx/*/proof/tsc" -> new Reply(200, proof(new TxId(parts[2])));
      case "GET /chain/info" ->
          new Reply(
              200,
              Map.of(
                  "chain", chain.network().name().toLowerCase(Locale.ROOT), "blocks", chain.tip()));
      case "GET /block/*/header" ->
          chain
              .findRoot(Long.parseLong(parts[2]))
              .map(root -> new Reply(200, Map.of("merkleroot", root.hex())))
              .orElse(NO_ROUTE);
      default -> NO_ROUTE;
    };
  }

  private static int number(Request request, String name, int fallback) {
    var found = Pattern.compile(name + "=(\\d+)").matcher(request.query());
    return found.find() ? Integer.parseInt(found.group(1)) : fallback;
  }

  private static Reply bulk(Request request, String member, Function<String, JsonNode> one) {
    var items = request.body().path(member);
    return items.isEmpty() || items.size() > MAX_ITEMS
        ? new Reply(400, "Bad Request")
        : new Reply(200, items.valueStream().map(JsonNode::asText).map(one).toList());
  }

  private JsonNode page(String address, boolean mined, int from, int limit) {
    var all =
        chain.unspent(address).stream()
            .filter(output -> lie != Lie.SILENCE && (height(output.transaction()) > 0) == mined)
            .toList();
    var page = JSON.createObjectNode().put("address", address).put("error", "").putNull("result");
    if (from < all.size()) {
      var result = page.putArray("result");
      for (var output : all.subList(from, Math.min(all.size(), from + limit))) {
        result
            .addObject()
            .put("height", height(output.transaction()))
            .put("tx_pos", output.index())
            .put("tx_hash", output.transaction().hex())
            .put("value", output.satoshis() * (lie == Lie.AMOUNTS ? 100 : 1));
      }
    }
    return from + limit < all.size() ? page.put("nextPageToken", "0" + (from + limit)) : page;
  }

  private long height(TxId id) {
    return chain.findHeight(id).orElse(lie == Lie.PROOFS ? chain.tip() : 0);
  }

  private ObjectNode status(TxId id) {
    var status = JSON.createObjectNode().put("txid", id.hex());
    if (lie == Lie.SILENCE || chain.find(id).isEmpty()) {
      return status.put("error", "unknown");
    }
    return height(id) > 0 ? status.put("blockheight", height(id)) : status;
  }

  private JsonNode withBytes(TxId id) {
    var status = status(id);
    if (status.has("error")) {
      return status;
    }
    var told = chain.find(id).orElseThrow();
    if (lie == Lie.BYTES) {
      var more = new TxOutput(99_000_000, told.outputs().getFirst().script());
      told = Transaction.of(1, told.inputs(), List.of(more), 0);
    }
    return status.put("hex", HexFormat.of().formatHex(told.bytes()));
  }

  private Object proof(TxId id) {
    var invented = lie == Lie.PROOFS ? new StandInChain.Branch(0, 1, List.of(id)) : null;
    var branch = chain.findBranch(id).orElse(invented);
    if (branch == null) {
      return "null";
    }
    var nodes = branch.siblings().stream().map(hash -> hash == null ? "*" : hash.hex()).toList();
    return List.of(Map.of("index", branch.index(), "txOrId", id.hex(), "nodes", nodes));
  }
}
