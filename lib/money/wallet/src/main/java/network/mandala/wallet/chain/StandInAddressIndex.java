package network.mandala.wallet.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * WhatsOnChain's API on a {@link StandInChain}, with its documented limits: 20 addresses or
 * transactions a request, 20 mined or 100 unmined outputs an address, pages by token, and null for
 * an empty list or a missing proof.
 */
public class StandInAddressIndex extends StandInServer {
  private static final int MAX_ITEMS = 20;

  final StandInChain chain;

  public StandInAddressIndex(StandInChain chain, InetAddress address) throws IOException {
    super(address, "/v1/bsv/" + chain.network().name().toLowerCase(Locale.ROOT));
    this.chain = chain;
  }

  List<StandInChain.Output> unspent(String address) {
    return chain.unspent(address);
  }

  Optional<Transaction> find(TxId id) {
    return chain.find(id);
  }

  Optional<StandInChain.Branch> findBranch(TxId id) {
    return chain.findBranch(id);
  }

  /** The height of an unmined transaction is 0. */
  long height(TxId id) {
    return chain.findHeight(id).orElse(0L);
  }

  @Override
  Reply answer(Request request) {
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
        unspent(address).stream()
            .filter(output -> (height(output.transaction()) > 0) == mined)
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
            .put("value", output.satoshis());
      }
    }
    return from + limit < all.size() ? page.put("nextPageToken", "0" + (from + limit)) : page;
  }

  private ObjectNode status(TxId id) {
    var status = JSON.createObjectNode().put("txid", id.hex());
    if (find(id).isEmpty()) {
      return status.put("error", "unknown");
    }
    return height(id) > 0 ? status.put("blockheight", height(id)) : status;
  }

  private JsonNode withBytes(TxId id) {
    var status = status(id);
    if (status.has("error")) {
      return status;
    }
    var told = find(id).orElseThrow();
    return status.put("hex", HexFormat.of().formatHex(told.bytes()));
  }

  private Object proof(TxId id) {
    var branch = findBranch(id).orElse(null);
    if (branch == null) {
      return "null";
    }
    var nodes = branch.siblings().stream().map(hash -> hash == null ? "*" : hash.hex()).toList();
    return List.of(Map.of("index", branch.index(), "txOrId", id.hex(), "nodes", nodes));
  }
}
