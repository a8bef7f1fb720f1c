package network.mandala.wallet.chain;

import java.net.URI;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Detects on first use which kind of block header service a URL points to. */
public final class HeadersAtAddress implements BlockHeaders, AutoCloseable {
  /** A short cache lifetime, because the chain can reorganize. */
  private static final Duration CACHE_TTL = Duration.ofMinutes(10);

  private final BlockHeadersService service;
  private final HeadersByHeight byHeight;
  private volatile @Nullable BlockHeaders known;

  /**
   * @param token of the service; empty if it needs none
   * @param time for each call
   */
  public HeadersAtAddress(URI url, String token, Duration time) {
    this(url, token, time, CACHE_TTL);
  }

  private HeadersAtAddress(URI url, String token, Duration time, Duration cacheTtl) {
    this.service = new BlockHeadersService(url, token, time);
    this.byHeight = new HeadersByHeight(url, token, time, cacheTtl);
  }

  /** For a caller that must notice a reorganization at once. */
  public static HeadersAtAddress uncached(URI url, String token, Duration time) {
    return new HeadersAtAddress(url, token, time, Duration.ZERO);
  }

  /**
   * The height of the newest block.
   *
   * @throws ChainServiceUnavailable if that cannot be asked now
   */
  public long tip() {
    var source = source();
    long height = source instanceof BlockHeadersService ? service.tip() : byHeight.tip();
    known = source;
    return height;
  }

  private BlockHeaders source() {
    var source = known;
    if (source != null) {
      return source;
    }
    return service.isThere() ? service : byHeight;
  }

  @Override
  public Verdict check(Set<ChainRoot> roots) {
    var source = source();
    var verdict = source.check(roots);
    known = source;
    return verdict;
  }

  @Override
  public void close() {
    service.close();
    byHeight.close();
  }
}
