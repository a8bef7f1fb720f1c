package network.mandala.wallet.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Asks a source that tells the header of each height: the Chaintracks of an Arcade, or the public
 * WhatsOnChain.
 */
final class HeadersByHeight implements BlockHeaders, AutoCloseable {
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final List<String> PATHS =
      List.of("/chaintracks/v2/header/height/%d", "/block/%d/header");

  private static final int MAX_KEPT = 10_000;

  private final ChainServiceClient gateway;
  private final Cache<ChainRoot, Boolean> seen;

  /** The one of this source; null: it has answered nothing yet. */
  private volatile @Nullable String path;

  /**
   * @param token of the source; empty if it needs none
   * @param cacheTtl how long a root counts as confirmed
   */
  HeadersByHeight(URI url, String token, Duration time, Duration cacheTtl) {
    this.seen = Caffeine.newBuilder().maximumSize(MAX_KEPT).expireAfterWrite(cacheTtl).build();
    this.gateway = new ChainServiceClient("the source of block headers", url, token, time);
  }

  @Override
  public Verdict check(Set<ChainRoot> roots) {
    var verdict = roots.isEmpty() ? Verdict.NOT_ON_IT : Verdict.ON_LONGEST_CHAIN;
    for (var root : roots) {
      if (seen.getIfPresent(root) != null) {
        continue;
      }
      var there = root(root.height());
      if (there.isEmpty()) {
        verdict = Verdict.NOT_KNOWN_YET;
      } else if (there.get().equalsIgnoreCase(root.root().hex())) {
        seen.put(root, true);
      } else {
        return Verdict.NOT_ON_IT;
      }
    }
    return verdict;
  }

  /** The height of the newest block. */
  long tip() {
    var height = gateway.get("/chaintracks/v2/tip").body().path("height");
    if (!height.isIntegralNumber()) {
      height = gateway.get("/chain/info").body().path("blocks");
    }
    if (!height.isIntegralNumber()) {
      throw unsupported();
    }
    return height.longValue();
  }

  private static ChainServiceUnavailable unsupported() {
    return new ChainServiceUnavailable(
        "the server at headersUrl is not a supported source of block headers");
  }

  /** Empty where the chain is not that high yet. */
  private Optional<String> root(long height) {
    for (var candidate : path == null ? PATHS : List.of(path)) {
      var answer = gateway.get(candidate.formatted(height));
      var root = root(answer.body());
      if (answer.status() == OK && root.isPresent()) {
        path = candidate;
        return root;
      }
      if (answer.status() != NOT_FOUND) {
        throw new ChainServiceUnavailable(
            "the source of block headers answers with status " + answer.status());
      }
    }
    if (path == null) {
      throw unsupported();
    }
    return Optional.empty();
  }

  /** Some write it merkleroot, some merkleRoot. */
  private static Optional<String> root(JsonNode header) {
    return header
        .propertyStream()
        .filter(member -> member.getKey().equalsIgnoreCase("merkleroot"))
        .map(Map.Entry::getValue)
        .filter(JsonNode::isTextual)
        .map(JsonNode::asText)
        .findFirst();
  }

  @Override
  public void close() {
    gateway.close();
  }
}
