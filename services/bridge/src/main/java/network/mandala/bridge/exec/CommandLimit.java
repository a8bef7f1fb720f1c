package network.mandala.bridge.exec;

import java.util.HashMap;
import java.util.Map;

/** Limits running commands, in total and per project. Thread-safe. */
final class CommandLimit {
  private final int most;
  private final int mostOfProject;
  private final Map<String, Integer> taken = new HashMap<>();

  CommandLimit(int most, int mostOfProject) {
    this.most = most;
    this.mostOfProject = mostOfProject;
  }

  /** False if there is none left. */
  synchronized boolean take(String project) {
    int all = taken.values().stream().mapToInt(Integer::intValue).sum();
    int own = taken.getOrDefault(project, 0);
    if (all >= most || own >= mostOfProject) {
      return false;
    }
    taken.put(project, own + 1);
    return true;
  }

  synchronized void leave(String project) {
    taken.computeIfPresent(project, (name, count) -> count == 1 ? null : count - 1);
  }
}
