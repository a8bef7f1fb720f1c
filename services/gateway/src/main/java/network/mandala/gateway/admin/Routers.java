package network.mandala.gateway.admin;

import java.time.Duration;
import java.util.function.Supplier;
import network.mandala.gateway.infer.Access;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.runtime.PeriodicTasks;

/**
 * The effective router access lists. Polls the database, and keeps the last result while it is
 * unavailable.
 */
public final class Routers implements Supplier<Access>, AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private final JdbiRouterLists stored;
  private final Access configured;
  private final PeriodicTasks tasks = new PeriodicTasks(LedgerUnavailable.class::isInstance);
  private volatile Cached known;

  /** Avoids parsing thousands of unchanged keys again. */
  private record Cached(String lists, Access access) {}

  private Routers(JdbiRouterLists stored, Access configured) {
    this.stored = stored;
    this.configured = configured;
    tasks.every(Duration.ZERO, POLL_INTERVAL, "router-lists", this::refresh);
  }

  public static Routers follow(LedgerDatabase database, Access configured) {
    return new Routers(new JdbiRouterLists(database), configured);
  }

  /**
   * @throws LedgerUnavailable until the lists have been read once, so that no blocked key gets in
   */
  @Override
  public Access get() {
    if (known == null) {
      refresh();
    }
    return known.access();
  }

  RouterLists lists() {
    return RouterLists.parse(stored.load());
  }

  void replace(RouterLists lists) {
    var text = lists.json();
    stored.replace(text);
    known = read(text);
  }

  private Cached read(String lists) {
    return new Cached(lists, RouterLists.parse(lists).with(configured));
  }

  @Override
  public void close() {
    tasks.cancel();
  }

  private void refresh() {
    var lists = stored.load();
    if (known == null || !lists.equals(known.lists())) {
      known = read(lists);
    }
  }
}
