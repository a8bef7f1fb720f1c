package network.mandala.gateway.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import network.mandala.gateway.infer.Access;
import network.mandala.gateway.request.Refused;
import network.mandala.http.Json;
import network.mandala.identity.fedai.SchnorrPublicKey;

/** Router keys added at runtime, on top of the configured ones. */
record RouterLists(Map<RouterList, Set<String>> keys) {
  static final RouterLists EMPTY = new RouterLists(Map.of());

  private static final int MAX = 1000;

  enum RouterList {
    ALLOW,
    FOLLOW,
    MUTE,
    BLOCK;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Set<String> of(RouterList list) {
    return keys.getOrDefault(list, Set.of());
  }

  /** Parses all four lists, or throws {@link Refused} with every problem. */
  static RouterLists parse(String body) {
    JsonNode json;
    try {
      json = Json.PLAIN.readTree(body);
    } catch (JsonProcessingException e) {
      throw new Refused(400, "invalid-json");
    }
    var problems = new ArrayList<String>();
    var lists = new EnumMap<RouterList, Set<String>>(RouterList.class);
    for (var list : RouterList.values()) {
      lists.put(list, keys(list.word(), json.path(list.word()), problems));
    }
    if (json.size() > lists.size()) {
      problems.add("only allow, follow, mute and block are supported");
    }
    if (!problems.isEmpty()) {
      throw new Refused(400, "invalid-routers", problems);
    }
    return new RouterLists(lists);
  }

  private static Set<String> keys(String name, JsonNode list, List<String> problems) {
    var keys = new TreeSet<String>();
    if (!list.isArray() || list.size() > MAX) {
      problems.add(name + ": must be a list of at most " + MAX + " keys, or []");
      return keys;
    }
    for (int i = 0; i < list.size(); i++) {
      if (SchnorrPublicKey.isNpub(list.get(i).asText())) {
        keys.add(list.get(i).asText());
      } else {
        problems.add("%s[%d]: must be an npub".formatted(name, i));
      }
    }
    return keys;
  }

  String json() {
    var json = Json.object();
    for (var list : RouterList.values()) {
      of(list).forEach(json.putArray(list.word())::add);
    }
    return json.toString();
  }

  /** Merges these lists into the configured ones. */
  Access with(Access configured) {
    return new Access(
        configured.anybody(),
        union(configured.allowed(), of(RouterList.ALLOW)),
        union(configured.followed(), of(RouterList.FOLLOW)),
        union(configured.muted(), of(RouterList.MUTE)),
        union(configured.blocked(), of(RouterList.BLOCK)),
        configured.projects());
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    var all = new TreeSet<>(some);
    all.addAll(others);
    return Set.copyOf(all);
  }
}
