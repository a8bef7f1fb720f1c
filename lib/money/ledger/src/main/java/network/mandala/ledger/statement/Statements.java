package network.mandala.ledger.statement;

import java.time.Instant;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Sums over time. They are the same before and after rows are archived. */
public interface Statements {
  Statement ofProject(String projectId, YearMonth month);

  /** Of all projects that had a balance or an entry, and of model calls that no project paid. */
  Statement ofInstallation(YearMonth month);

  /**
   * The last hours or days, oldest first, including the current one.
   *
   * @param unit HOURS, which reads only live rows, or DAYS
   */
  List<Step> history(String projectId, ChronoUnit unit, int steps);

  /**
   * An hour or a day.
   *
   * @param balanceSatoshis what could be spent at its end
   */
  record Step(Instant start, long balanceSatoshis, Movement movement) {}
}
