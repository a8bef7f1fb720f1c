package network.mandala.wallet.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client for WhatsOnChain's API. Nothing that it returns is trusted. Every method waits for its
 * turn, and throws {@link ChainServiceUnavailable} without a usable response. Thread-safe.
 */
public final class AddressIndex implements AutoCloseable {
  /** The service refuses more in one request. */
  public static final int MAX_ADDRESSES = 20;

  private static final String NAME = "the address index";
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final int PAGE = 1000;

  /** A transaction of 4 MB, in hexadecimal. */
  private static final int MAX_BYTES = 8 << 20;

  private final ChainServiceClient client;
  private final RequestPace pace;

  /** An unspent output, as the service claims it. */
  public record Output(TxId transaction, int index, long satoshis) {}

  /**
   * @param next the token of the next page; empty for the first; null if there is none
   */
  public record Page(String address, List<Output> outputs, @Nullable String next) {}

  /**
   * @param network main or test
   */
  public record Tip(String network, long height) {}

  /**
   * @param key empty for the free rate
   */
  public AddressIndex(URI url, String key, Duration time, RequestPace pace) {
    this.client = new ChainServiceClient(NAME, url, key, time, MAX_BYTES);
    this.pace = pace;
  }

  /** The first 20 mined outputs of each address. */
  public List<Page> confirmed(List<String> addresses) {
    return firstPages("/addresses/confirmed/unspent", addresses);
  }

  /** The first 100 unmined outputs of each address. */
  public List<Page> unconfirmed(List<String> addresses) {
    return firstPages("/addresses/unconfirmed/unspent", addresses);
  }

  /** Up to 1000 mined outputs of one address. */
  public Page confirmed(String address, String token) {
    var from = token.isEmpty() ? "" : "&token=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
    var answer = get("/address/" + address + "/confirmed/unspent?limit=" + PAGE + from);
    return answer.status() == NOT_FOUND
        ? new Page(address, List.of(), null)
        : read(() -> page(address, body(answer), null));
  }

  private List<Page> firstPages(String path, List<String> addresses) {
    var answer = post(path, Map.of("addresses", addresses));
    // An address that failed or was left out is asked again on its own.
    return read(
        () ->
            addresses.stream()
                .map(
                    address ->
                        answer
                            .valueStream()
                            .filter(one -> one.path("address").asText().equals(address))
                            .findFirst()
                            .map(one -> page(address, one, ""))
                            .orElse(new Page(address, List.of(), "")))
                .toList());
  }

  private static Page page(String address, JsonNode page, @Nullable String afterError) {
    var token = page.path("nextPageToken").asText("");
    var outputs =
        page.path("result")
            .valueStream()
            .map(
                one ->
                    new Output(
                        new TxId(one.path("tx_hash").asText()),
                        one.path("tx_pos").asInt(),
                        one.path("value").asLong()))
            .toList();
    if (!token.isEmpty()) {
      return new Page(address, outputs, token);
    }
    return new Page(address, outputs, page.path("error").asText("").isEmpty() ? null : afterError);
  }

  /** Its bytes are checked against its ID. */
  public Optional<Transaction> findTransaction(TxId id) {
    var hex = post("/txs/hex", Map.of("txids", List.of(id.hex()))).path(0).path("hex").asText("");
    if (hex.isEmpty()) {
      return Optional.empty();
    }
    var transaction = read(() -> Transaction.parse(HexFormat.of().parseHex(hex)));
    if (!transaction.id().equals(id)) {
      throw new ChainServiceUnavailable(NAME + " returned another transaction for " + id);
    }
    return Optional.of(transaction);
  }

  /** The root that follows from the service's proof; empty while it is not mined. */
  public Optional<ChainRoot> findBlock(TxId id) {
    var height =
        post("/txs/status", Map.of("txids", List.of(id.hex())))
            .path(0)
            .path("blockheight")
            .asLong();
    if (height < 1) {
      return Optional.empty();
    }
    var answer = get("/tx/" + id + "/proof/tsc");
    var proof = answer.status() == NOT_FOUND ? null : body(answer).get(0);
    if (proof == null) {
      return Optional.empty();
    }
    var siblings = proof.path("nodes").valueStream().map(JsonNode::asText).toList();
    long index = proof.path("index").asLong();
    return Optional.of(read(() -> MerklePath.ofBranch(height, id, index, siblings).rootFor(id)));
  }

  public Tip tip() {
    var info = body(get("/chain/info"));
    if (!info.path("blocks").isIntegralNumber()) {
      throw new ChainServiceUnavailable("the server at indexUrl does not have WhatsOnChain's API");
    }
    return new Tip(info.path("chain").asText(), info.path("blocks").asLong());
  }

  public ChainRoot root(long height) {
    var header = body(get("/block/" + height + "/header"));
    return read(() -> new ChainRoot(height, new TxId(header.path("merkleroot").asText())));
  }

  private ChainServiceClient.Answer get(String path) {
    pace.await();
    return client.get(path);
  }

  private JsonNode post(String path, Object request) {
    pace.await();
    var list = body(client.post(path, request, Map.of()));
    if (!list.isArray()) {
      throw new ChainServiceUnavailable(NAME + " gave an unexpected response");
    }
    return list;
  }

  private static JsonNode body(ChainServiceClient.Answer answer) {
    if (answer.status() != OK) {
      throw new ChainServiceUnavailable(NAME + " answers with status " + answer.status());
    }
    return answer.body();
  }

  private static <T> T read(Supplier<T> parse) {
    try {
      return parse.get();
    } catch (IllegalArgumentException e) {
      throw new ChainServiceUnavailable(NAME + " gave a malformed response");
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
