package network.mandala.operator.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts which actions were taken, and which have met. Thread-safe. */
final class Coverage {
  /** An action, and one that came next or before the first had settled. */
  private final Set<List<Step.Action>> met = new HashSet<>();

  private final Map<Step.Action, List<Boolean>> outcomes = new EnumMap<>(Step.Action.class);

  synchronized void record(List<Step.Action> recent, Step.Action action, boolean happened) {
    outcomes.computeIfAbsent(action, _ -> new ArrayList<>()).add(happened);
    if (happened) {
      recent.forEach(earlier -> met.add(List.of(earlier, action)));
    }
  }

  synchronized List<String> pairsThatNeverMet() {
    var actions = List.of(Step.Action.values());
    return actions.stream()
        .flatMap(first -> actions.stream().map(second -> List.of(first, second)))
        .filter(pair -> pair.getFirst().compareTo(pair.getLast()) <= 0)
        .filter(pair -> !met.contains(pair) && !met.contains(pair.reversed()))
        .map(pair -> pair.getFirst() + "+" + pair.getLast())
        .toList();
  }

  /** An action that is nearly always refused tests little. */
  synchronized List<String> mostlyRefused() {
    return outcomes.entrySet().stream()
        .filter(
            entry -> 2 * Collections.frequency(entry.getValue(), true) < entry.getValue().size())
        .map(
            entry ->
                "%s (%d of %d taken)"
                    .formatted(
                        entry.getKey(),
                        Collections.frequency(entry.getValue(), true),
                        entry.getValue().size()))
        .toList();
  }
}
