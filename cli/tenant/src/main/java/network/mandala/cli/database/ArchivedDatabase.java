package network.mandala.cli.database;

import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.archive.LeasedDataPods;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/** One database, while its application is exported or imported. */
public record ArchivedDatabase(
    ProjectApi project, String agent, Engine engine, Console console, TimeoutOption timeout) {
  /** What mysql-tools.sh and mysql-restore.sh say. */
  private static final String EMPTY = "the dump has no tables";

  /** Waits until its server answers. */
  public void awaitReady() {
    new Polling(console)
        .follow(
            () -> project.agents().get(agent),
            found -> LeasedDataPods.readiness(found, engine),
            timeout.duration());
  }

  /** Waits for its server, and for the volume that takes a dump. */
  public void prepareLoad() {
    awaitReady();
    requests().prepareImport();
  }

  private DatabaseRequests requests() {
    return new DatabaseRequests(project, DatabaseReference.of(agent, engine, timeout), console);
  }

  /**
   * Replaces its data. Returns notes.
   *
   * @param undoAdvice learns the command that brings the earlier data back
   */
  public List<String> load(Supplier<InputStream> dump, Consumer<String> undoAdvice) {
    prepareLoad();
    try {
      return new DatabaseImport(
              new ImportRequests(requests(), dump::get, true),
              "the dump of %s of %s".formatted(engine.word(), agent),
              "mandala database restore %s %s --from ".formatted(agent, engine.word()),
              undoAdvice)
          .run()
          .notes();
    } catch (Failure e) {
      return List.of(noteOrThrow(e));
    }
  }

  /** The tools refuse a dump without tables, but an application may have such a database. */
  String noteOrThrow(Failure failure) {
    if (engine != Engine.MYSQL || !failure.getMessage().contains(EMPTY)) {
      throw failure;
    }
    return "The MySQL database of %s had no tables, so nothing was loaded, and any that it had here stay. If it had routines or events, create them again."
        .formatted(agent);
  }
}
