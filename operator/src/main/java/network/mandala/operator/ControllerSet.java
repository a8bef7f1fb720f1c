package network.mandala.operator;

import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.processing.Controller;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Starts the controllers in two steps: caches on every replica, and reconciles on the leader. The
 * SDK's {@link Operator#start} does that only with its own leader election. Thread-safe.
 */
final class ControllerSet {
  private final Operator operator;
  private volatile boolean started;

  ControllerSet(Operator operator) {
    this.operator = operator;
  }

  /** Returns when each cache has synced or timed out. One that timed out keeps trying. */
  void startCaches() {
    forEach(controller -> controller.start(false));
    started = true;
  }

  /** The names of the event sources that have not synced, or do not watch. */
  List<String> unhealthyCaches() {
    return all()
        .flatMap(it -> it.getControllerHealthInfo().unhealthyEventSources().keySet().stream())
        .sorted()
        .toList();
  }

  void startReconciling() {
    forEach(Controller::startEventProcessing);
  }

  void stop() {
    if (started) {
      forEach(Controller::stop);
    }
    operator.stop();
  }

  private Stream<Controller<?>> all() {
    return operator.getRegisteredControllers().stream().map(it -> (Controller<?>) it);
  }

  private void forEach(Consumer<Controller<?>> action) {
    operator
        .getConfigurationService()
        .getExecutorServiceManager()
        .boundedExecuteAndWaitForAllToComplete(
            all(),
            controller -> {
              action.accept(controller);
              return null;
            },
            controller -> controller.getConfiguration().getName());
  }
}
