package network.mandala.operator.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.simulation.Invariants.Rule;

/** Checks each version of an Agent against all numbers that it has shown. */
final class ReleaseNumberChecks {
  private final Invariants invariants;

  /** By the Agent's UID: the release ID of each number. */
  private final Map<String, Map<Integer, String>> shown = new HashMap<>();

  ReleaseNumberChecks(Invariants invariants) {
    this.invariants = invariants;
  }

  /**
   * @param reconciling the version from which the operator decides; null outside a reconcile
   */
  void changed(Store.Change change, Agent reconciling) {
    var agent = change.object();
    var ids = shown.computeIfAbsent(Store.uid(agent), _ -> new HashMap<>());
    boolean isRolledBack =
        reconciling != null && reconciling.getSpec().release() != null && !ids.isEmpty();
    int above = Integer.MAX_VALUE;
    for (var release : agent.at("/status/releases")) {
      int number = release.path("number").asInt();
      var id = release.get("id").asText();
      invariants.require(
          number < above
              && (ids.containsKey(number) || (number == ids.size() + 1 && !isRolledBack)),
          Rule.NUMBERS_RISE,
          "%s of %s is #%d after %s",
          id,
          Store.name(agent),
          number,
          ids);
      ids.putIfAbsent(number, id);
      var numbers = numbersOf(release);
      invariants.require(
          numbers.stream().allMatch(it -> id.equals(ids.get(it)))
              && numbersBefore(change, id).allMatch(numbers::contains),
          Rule.NUMBERS_STAY,
          "%s of %s has %s after %s",
          id,
          Store.name(agent),
          numbers,
          ids);
      above = number;
    }
  }

  private static Stream<Integer> numbersBefore(Store.Change change, String id) {
    return Stream.ofNullable(change.before())
        .flatMap(before -> before.at("/status/releases").valueStream())
        .filter(release -> release.get("id").asText().equals(id))
        .flatMap(release -> numbersOf(release).stream().limit(Releases.KEPT));
  }

  private static List<Integer> numbersOf(JsonNode release) {
    return Stream.concat(
            Stream.of(release.path("number")), release.path("earlierNumbers").valueStream())
        .map(JsonNode::asInt)
        .toList();
  }
}
