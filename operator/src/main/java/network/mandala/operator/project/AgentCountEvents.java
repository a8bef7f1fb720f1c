package network.mandala.operator.project;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Limits the reconciles that only update a project's count of Agents. A few start at once. In a
 * burst the projects take turns, and one reconcile counts many Agents. Thread-safe.
 */
final class AgentCountEvents {
  static final Duration PERIOD = Duration.ofSeconds(10);
  static final int MOST_PER_PERIOD = 20;

  private final Consumer<ResourceID> reconcile;
  private final Executor afterPeriod;
  private final SequencedSet<ResourceID> waiting = new LinkedHashSet<>();
  private int allowed;

  AgentCountEvents(int mostPerPeriod, Consumer<ResourceID> reconcile, Executor afterPeriod) {
    this.allowed = mostPerPeriod;
    this.reconcile = reconcile;
    this.afterPeriod = afterPeriod;
  }

  void changed(ResourceID project) {
    if (allowOrQueue(project)) {
      start(project);
    }
  }

  private void start(ResourceID project) {
    afterPeriod.execute(() -> takeNextOrRelease().ifPresent(this::start));
    reconcile.accept(project);
  }

  private synchronized boolean allowOrQueue(ResourceID project) {
    if (allowed == 0) {
      waiting.add(project);
      return false;
    }
    allowed--;
    return true;
  }

  private synchronized Optional<ResourceID> takeNextOrRelease() {
    if (waiting.isEmpty()) {
      allowed++;
      return Optional.empty();
    }
    return Optional.of(waiting.removeFirst());
  }
}
