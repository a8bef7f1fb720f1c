package network.mandala.prometheus;

import java.util.function.Consumer;
import network.mandala.prometheus.PrometheusFault.Reason;

/** Caps the number of queries, which must not grow with the number of projects. Not thread-safe. */
public final class QueryBudget implements Samples {

  private final Samples samples;
  private int left;
  private int asked;

  public QueryBudget(Samples samples, int limit) {
    this.samples = samples;
    left = limit;
  }

  public int left() {
    return left;
  }

  public int asked() {
    return asked;
  }

  @Override
  public Answer ask(PromQuery query, Consumer<Series> consumer) {
    if (left == 0) {
      throw new PrometheusFault(Reason.BUDGET, "the query budget of this run is used up");
    }
    left--;
    asked++;
    return samples.ask(query, consumer);
  }
}
