package network.mandala.tenant.api.request;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.CallPrice;
import network.mandala.crds.agent.PathPrice;
import network.mandala.crds.format.Formats;
import network.mandala.tenant.api.error.TenantError;

/** What a person says about who may call an agent. A member that is null stays as it is. */
public record AccessChoice(
    @JsonPropertyDescription(
            "public: anybody. members: the project's tokens and signed-in members. private: only the project's agents. The last two remove a price.")
        Access access,
    @JsonPropertyDescription("Paths that anybody may call for free. Replaces the earlier ones.")
        List<String> openPaths,
    @JsonPropertyDescription("For each call that pathPrices does not cover; 0: free.")
        Long priceSatoshis,
    @JsonPropertyDescription("Satoshis for each call, by path. Replaces the earlier ones.")
        Map<String, Long> pathPrices) {
  public static final AccessChoice NONE = new AccessChoice(null, null, null, null);

  private static final int MAX_PATHS = 20;
  private static final int MAX_PATH_LENGTH = 200;

  public AccessChoice {
    if (openPaths != null) {
      openPaths = openPaths.stream().distinct().toList();
      check(openPaths);
    }
    if (pathPrices != null) {
      pathPrices = Collections.unmodifiableMap(new TreeMap<>(pathPrices));
      check(pathPrices.keySet());
    }
    var prices = prices(priceSatoshis, pathPrices);
    TenantError.require(
        prices.stream().allMatch(price -> price >= 0 && price <= CallPrice.MAX_SATOSHIS),
        "a price is from 0 to %d satoshis".formatted(CallPrice.MAX_SATOSHIS));
  }

  public static AccessChoice of(Access access) {
    return new AccessChoice(access, null, null, null);
  }

  /** All that is in effect. */
  public static AccessChoice of(AgentSpec spec) {
    return new AccessChoice(spec.effectiveAccess(), spec.openPaths(), null, null)
        .withPrice(Objects.requireNonNullElse(spec.price(), new CallPrice(null, null)));
  }

  /** With the whole of this price. */
  public AccessChoice withPrice(CallPrice price) {
    return new AccessChoice(
        access,
        openPaths,
        Objects.requireNonNullElse(price.satoshis(), 0L),
        price.paths().stream()
            .collect(Collectors.toMap(PathPrice::path, PathPrice::satoshis, Math::max)));
  }

  /**
   * This choice on top of an earlier one. An earlier price ends with public access, and earlier
   * open paths end with what they were exceptions from.
   *
   * @throws TenantError if it names a price, and the agent would not be public
   */
  public AccessChoice over(AccessChoice earlier) {
    var who = access == null ? earlier.access : access;
    var priced =
        new AccessChoice(
            who,
            null,
            priceSatoshis == null ? earlier.priceSatoshis : priceSatoshis,
            pathPrices == null ? earlier.pathPrices : pathPrices);
    if (who != null && who != Access.PUBLIC) {
      TenantError.require(
          !hasPrice(),
          "a price needs public access, so that others can call and pay: add --access public, or leave the price out");
      priced = new AccessChoice(who, null, 0L, Map.of());
    }
    var paths = openPaths;
    if (paths == null && earlier.openPaths != null) {
      boolean stay = who == Access.MEMBERS || priced.hasPrice() || equals(NONE);
      paths = stay ? earlier.openPaths : List.of();
    }
    return new AccessChoice(who, paths, priced.priceSatoshis, priced.pathPrices);
  }

  public boolean hasPrice() {
    return prices(priceSatoshis, pathPrices).stream().anyMatch(price -> price > 0);
  }

  /** Whether it keeps anybody out or makes anybody pay. */
  public boolean restricts() {
    return (access != null && access != Access.PUBLIC) || hasPrice();
  }

  /**
   * Whether this lets in a call that {@code before} kept out, or changes a price. Both must be
   * complete, as those of a spec are.
   */
  public boolean opens(AccessChoice before) {
    if (!before.restricts() || access == Access.PRIVATE) {
      return false;
    }
    if (before.access == Access.PRIVATE || !before.openPaths.containsAll(openPaths)) {
      return true;
    }
    return access == Access.PUBLIC
        && !(before.hasPrice()
            && before.priceSatoshis.equals(priceSatoshis)
            && before.pathPrices.equals(pathPrices));
  }

  private static List<Long> prices(Long price, Map<String, Long> byPath) {
    return Stream.concat(
            Stream.ofNullable(price),
            Stream.ofNullable(byPath).flatMap(paths -> paths.values().stream()))
        .toList();
  }

  private static void check(Collection<String> paths) {
    TenantError.require(
        paths.size() <= MAX_PATHS,
        "an agent has at most %1$d open paths and %1$d paths with a price".formatted(MAX_PATHS));
    for (var path : paths) {
      TenantError.require(
          path.length() <= MAX_PATH_LENGTH && path.matches(Formats.URL_PATH),
          "'%.60s' must be a path such as /webhooks, of at most %d characters, without *, ?, %% or '..'. It covers all below it"
              .formatted(path.replaceAll("\\p{Cntrl}", "?"), MAX_PATH_LENGTH));
    }
  }
}
