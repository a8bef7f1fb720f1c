package network.mandala.admin.rotation;

import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * One write of a key's Secret. Both actions may run again after an interruption.
 *
 * @param before returns when the write is safe
 * @param after runs between the write and the restarts
 */
record Step(
    String description,
    Action before,
    UnaryOperator<Map<String, String>> edit,
    Action after,
    Restart restart) {

  enum Restart {
    READERS,
    NOTHING
  }

  @FunctionalInterface
  interface Action {
    void run() throws InterruptedException;
  }

  static Step of(String description, UnaryOperator<Map<String, String>> edit) {
    return new Step(description, () -> {}, edit, () -> {}, Restart.READERS);
  }

  Step precededBy(Action action) {
    return new Step(description, action, edit, after, restart);
  }

  Step followedBy(Action action) {
    return new Step(description, before, edit, action, restart);
  }

  Step withoutRestart() {
    return new Step(description, before, edit, after, Restart.NOTHING);
  }
}
