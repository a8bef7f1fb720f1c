package network.mandala.mesh.message;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mandala.mesh.message.Message.Budget;
import network.mandala.mesh.message.Message.Plan;

/**
 * What a set of messages asks for. Every machine comes to the same result, in whatever order it got
 * them.
 *
 * @param withoutBudget apps whose Plan has to wait
 */
public record Desired(SortedMap<String, App> apps, SortedSet<String> withoutBudget) {
  /**
   * @param plannedAt when the Plan was issued
   * @param filesDigest empty if the app has no files
   */
  public record App(Plan plan, Budget budget, Instant plannedAt, String filesDigest) {
    /** The fewest that run in the whole mesh. */
    public int instances() {
      return Math.min(plan.min(), budget.maxInstances());
    }

    /** The most that run under load. A minimum of 0 stops the app. */
    public int maxInstances() {
      return plan.min() == 0 ? 0 : Math.min(plan.max(), budget.maxInstances());
    }
  }

  public boolean hasFiles(String app) {
    return apps.containsKey(app) && !apps.get(app).filesDigest().isEmpty();
  }

  public static Desired of(Collection<Issued> messages) {
    var plans = latest(messages, Plan.class);
    var budgets = latest(messages, Budget.class);
    var desired = new Desired(new TreeMap<>(), new TreeSet<>());
    plans.forEach(
        (name, plan) -> {
          if (budgets.containsKey(name)) {
            var budget = (Budget) budgets.get(name).message();
            desired.apps.put(
                name, new App((Plan) plan.message(), budget, plan.at(), plan.filesDigest()));
          } else {
            desired.withoutBudget.add(name);
          }
        });
    return desired;
  }

  /** The apps whose Plan has no files, although a Plan that it outranks has some. */
  public List<String> withoutEarlierFiles(Collection<Issued> messages) {
    return messages.stream()
        .filter(issued -> !issued.filesDigest().isEmpty())
        .map(issued -> issued.message().appName())
        .filter(app -> apps.containsKey(app) && !hasFiles(app))
        .distinct()
        .toList();
  }

  /** Only the latest Plan and Budget of each app. */
  public static List<Issued> inForce(Collection<Issued> messages) {
    return List.of(Plan.class, Budget.class).stream()
        .flatMap(kind -> new TreeMap<>(latest(messages, kind)).values().stream())
        .toList();
  }

  private static Map<String, Issued> latest(
      Collection<Issued> messages, Class<? extends Message> kind) {
    var order =
        Comparator.comparing(Issued::at)
            .thenComparing(it -> it.message().toString())
            .thenComparing(Issued::filesDigest);
    var latest = new HashMap<String, Issued>();
    for (var issued : messages) {
      if (kind.isInstance(issued.message())) {
        latest.merge(issued.message().appName(), issued, (a, b) -> order.compare(a, b) < 0 ? b : a);
      }
    }
    return latest;
  }
}
