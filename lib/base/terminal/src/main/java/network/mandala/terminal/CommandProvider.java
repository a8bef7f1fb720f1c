package network.mandala.terminal;

import java.util.List;

/** A service through which another module on the class path adds commands to {@code mandala}. */
public interface CommandProvider {
  /** The picocli classes of its top-level commands. */
  List<Class<?>> commands();

  /** Returns the commands that it places among those of other modules. */
  default List<Insertion> insertions() {
    return List.of();
  }
}
