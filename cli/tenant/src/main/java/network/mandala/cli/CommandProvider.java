package network.mandala.cli;

import java.util.List;

/** A service through which another module on the class path adds commands to {@code mandala}. */
public interface CommandProvider {
  /** The picocli classes of its top-level commands. */
  List<Class<?>> commands();
}
