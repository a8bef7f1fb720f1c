package network.mandala.wallet.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * A client for BSV's Block Headers Service. Its overall verdict is not enough: it omits failed
 * lookups, and calls a root invalid that is just above its tip.
 */
public final class BlockHeadersService implements BlockHeaders, AutoCloseable {
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final String TIP = "/api/v1/chain/tip/longest";
  private static final String CONFIRMED = "CONFIRMED";
  private static final String INVALID = "INVALID";
  private static final Set<String> WORDS = Set.of(CONFIRMED, INVALID, "UNABLE_TO_VERIFY");

  private final ChainServiceClient gateway;

  /**
   * @param token of the service; empty if it needs none
   */
  public BlockHeadersService(URI url, String token, Duration time) {
    this.gateway = new ChainServiceClient("the block headers service", url, token, time);
  }

  @Override
  public Verdict check(Set<ChainRoot> roots) {
    if (roots.isEmpty()) {
      return Verdict.NOT_ON_IT;
    }
    var states = ask(roots);
    if (states.containsValue(INVALID)) {
      long tip = tip();
      // It may have learned of more blocks since the first answer.
      states = ask(roots);
      if (states.entrySet().stream()
          .anyMatch(one -> one.getValue().equals(INVALID) && one.getKey().height() <= tip)) {
        return Verdict.NOT_ON_IT;
      }
    }
    return states.values().stream().allMatch(CONFIRMED::equals)
        ? Verdict.ON_LONGEST_CHAIN
        : Verdict.NOT_KNOWN_YET;
  }

  /** What it says of each. */
  private Map<ChainRoot, String> ask(Set<ChainRoot> roots) {
    var asked =
        roots.stream()
            .map(root -> Map.of("merkleRoot", root.root().hex(), "blockHeight", root.height()))
            .toList();
    var answer = answered(gateway.post("/api/v1/chain/merkleroot/verify", asked, Map.of()));
    var states = new HashMap<ChainRoot, String>();
    for (var one : answer.path("confirmations")) {
      roots.stream()
          .filter(root -> root.height() == one.path("blockHeight").asLong(-1))
          .filter(root -> root.root().hex().equalsIgnoreCase(one.path("merkleRoot").asText("")))
          .forEach(root -> states.put(root, one.path("confirmation").asText("")));
    }
    if (!states.keySet().equals(roots) || !WORDS.containsAll(states.values())) {
      throw new ChainServiceUnavailable("the block headers service gave an unexpected response");
    }
    return states;
  }

  /** Whether the address is that of such a service. */
  boolean isThere() {
    return gateway.get(TIP).status() != NOT_FOUND;
  }

  long tip() {
    var height = answered(gateway.get(TIP)).path("height");
    if (!height.isIntegralNumber()) {
      throw new ChainServiceUnavailable(
          "the block headers service did not report its chain height");
    }
    return height.longValue();
  }

  private static JsonNode answered(ChainServiceClient.Answer answer) {
    if (answer.status() != OK) {
      throw new ChainServiceUnavailable(
          "the block headers service answers with status " + answer.status());
    }
    return answer.body();
  }

  @Override
  public void close() {
    gateway.close();
  }
}
