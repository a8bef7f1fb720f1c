package network.mandala.source.detect;

import java.util.List;
import network.mandala.plan.Found;
import network.mandala.plan.Origin;

/**
 * A database that the application expects.
 *
 * @param hostNames by which programs expect it; the first is its name
 * @param password as the file has it; may be empty
 * @param from in words that follow "for"
 * @param isConnected false once it is known that no variable leads to it
 */
public record DatabaseFacts(
    Engine engine,
    List<String> hostNames,
    String password,
    String from,
    Origin origin,
    boolean isConnected) {
  /** As a reader knows it. */
  public DatabaseFacts(
      Engine engine, List<String> hostNames, String password, String from, Origin origin) {
    this(engine, hostNames, password, from, origin, true);
  }

  public DatabaseFacts {
    hostNames = List.copyOf(hostNames);
  }

  /** One of which only the engine is known. */
  static DatabaseFacts of(Found<Engine> engine) {
    return new DatabaseFacts(engine.value(), List.of(), "", engine.from(), engine.origin());
  }

  public DatabaseFacts unconnected() {
    return new DatabaseFacts(engine, hostNames, password, from, origin, false);
  }

  /** A value that follows from this database. */
  public <T> Found<T> implies(T value) {
    return new Found<>(value, from, origin);
  }
}
