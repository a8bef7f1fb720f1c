package network.mandala.tenant.service.data;

import com.fasterxml.jackson.core.type.TypeReference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.CallPrice;
import network.mandala.crds.agent.PathPrice;
import network.mandala.crds.agent.Visibility;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.plan.ApplicationChoice;
import network.mandala.tenant.api.request.AccessChoice;

/**
 * The fields of an Agent's spec that say who may call it. Unlike others, they stay when a push
 * leaves them out. Pure.
 */
public final class AccessFields {
  private static final List<String> NAMES = List.of("access", "openPaths", "price");

  private AccessFields() {}

  /** What the fields of a push or a manifest say. A price of zero asks for none. */
  public static AccessChoice read(Map<String, Object> spec) {
    var said =
        new AccessChoice(
            Json.PLAIN.convertValue(spec.get("access"), Access.class),
            Json.PLAIN.convertValue(spec.get("openPaths"), new TypeReference<List<String>>() {}),
            null,
            null);
    var price = Json.PLAIN.convertValue(spec.get("price"), CallPrice.class);
    return price == null ? said : said.withPrice(price);
  }

  /** What an agent has, which may be null. Its access is null if only visibility says it. */
  public static AccessChoice of(Agent agent) {
    if (agent == null) {
      return AccessChoice.NONE;
    }
    var all = AccessChoice.of(agent.getSpec());
    return new AccessChoice(
        agent.getSpec().access(), all.openPaths(), all.priceSatoshis(), all.pathPrices());
  }

  /** Puts a person's choice into the fields of a push, on top of the manifest and the agent. */
  public static void put(Map<String, Object> spec, AccessChoice choice, Agent before) {
    var wanted = choice.over(read(spec)).over(of(before));
    spec.putAll(fields(wanted));
    spec.put("price", price(wanted));
  }

  /**
   * The spec to apply, with all that the agent is to have. It has no price if the agent is to have
   * none.
   *
   * @param before null for a new agent
   */
  public static Map<String, Object> complete(Map<String, Object> spec, Agent before) {
    var had = of(before);
    var wanted = read(spec).over(had);
    var complete = new LinkedHashMap<>(spec);
    complete.keySet().removeAll(NAMES);
    complete.putAll(fields(wanted));
    if (List.of().equals(wanted.openPaths()) && (before == null || had.openPaths().isEmpty())) {
      complete.remove("openPaths");
    }
    if (wanted.access() != null) {
      complete.remove("visibility");
      if (wanted.access() != Access.PRIVATE && isPrivateByVisibility(before)) {
        // An apply can change another manager's field, but not remove it.
        complete.put("visibility", Visibility.PUBLIC);
      }
    } else if (!spec.containsKey("visibility") && wasMadePrivate(before)) {
      complete.put("access", Access.PRIVATE);
    }
    return complete;
  }

  /** The spec with only the access that a push has named, so that a replay leaves the rest. */
  public static Map<String, Object> onlyAsked(Map<String, Object> spec, Map<String, Object> asked) {
    var named = new LinkedHashMap<>(spec);
    named.keySet().removeAll(NAMES);
    NAMES.stream().filter(asked::containsKey).forEach(name -> named.put(name, asked.get(name)));
    return named;
  }

  /** A merge patch of the spec that makes it so. */
  public static Map<String, Object> patch(AccessChoice wanted) {
    var patch = fields(wanted);
    patch.putIfAbsent("price", null);
    if (List.of().equals(wanted.openPaths())) {
      patch.put("openPaths", null);
    }
    if (wanted.access() != null) {
      patch.put("visibility", null);
    }
    return patch;
  }

  /** What a change does that its author may not expect. */
  public static Optional<String> note(Agent before, AgentSpec after) {
    var had = before == null ? AccessChoice.NONE : AccessChoice.of(before.getSpec());
    var has = AccessChoice.of(after);
    if (had.restricts() && !has.restricts()) {
      return Optional.of("from now on, anybody may call it for free");
    }
    return had.hasPrice() && !has.hasPrice()
        ? Optional.of("its price is removed, because it is no longer public")
        : Optional.empty();
  }

  /** By --no-public, which an upload of an older client cannot say again. */
  private static boolean wasMadePrivate(Agent agent) {
    return isPrivateByVisibility(agent)
        && ApplicationChoice.parse(
                agent.getMetadata().getAnnotations().get(ResourceAnnotations.APPLICATION))
            .filter(choice -> Objects.equals(choice.published(), false))
            .isPresent();
  }

  private static boolean isPrivateByVisibility(Agent agent) {
    return agent != null && agent.getSpec().visibility() == Visibility.PRIVATE;
  }

  private static Map<String, Object> fields(AccessChoice choice) {
    var fields = new LinkedHashMap<String, Object>();
    if (choice.access() != null) {
      fields.put("access", choice.access());
    }
    if (choice.openPaths() != null) {
      fields.put("openPaths", choice.openPaths());
    }
    if (choice.hasPrice()) {
      fields.put("price", price(choice));
    }
    return fields;
  }

  /** Always with both members: one that is left out would stay as another writer has set it. */
  private static Map<String, Object> price(AccessChoice choice) {
    return Map.of(
        "satoshis",
        Objects.requireNonNullElse(choice.priceSatoshis(), 0L),
        "paths",
        Stream.ofNullable(choice.pathPrices())
            .flatMap(prices -> prices.entrySet().stream())
            .map(price -> new PathPrice(price.getKey(), price.getValue()))
            .toList());
  }
}
