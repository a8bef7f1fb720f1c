package network.mandala.activator;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The period in which an agent may be scaling to zero. A report at the end of the idle timeout can
 * reach the operator too late: pods still look ready, then terminate in mid-response. Thread-safe.
 */
final class SleepWindow {

  /** Allows for clock skew and watch latency. */
  static final Duration MARGIN = Duration.ofSeconds(2);

  /** While the API server is down, no Lease changes and no pod is deleted. */
  static final Duration LONGEST = Duration.ofSeconds(20);

  private final Map<String, Window> windows = new ConcurrentHashMap<>();

  /** Opened by one version of a Lease. */
  private record Window(String version, Instant since, Instant until) {}

  /** Takes note of a Lease as it is now, or was until now. */
  void observe(Lease lease, Instant now) {
    if (ScaledToZeroAgent.sleepsAt(lease).filter(now.plus(MARGIN)::isAfter).isPresent()) {
      windows.merge(
          Cache.metaNamespaceKeyFunc(lease),
          new Window(lease.getMetadata().getResourceVersion(), now, now.plus(MARGIN)),
          (old, next) ->
              Objects.equals(old.version(), next.version())
                  ? new Window(old.version(), old.since(), next.until())
                  : next);
    }
  }

  boolean isOpen(Lease lease, Instant now) {
    var window = windows.get(Cache.metaNamespaceKeyFunc(lease));
    return window != null
        && now.isBefore(window.until())
        && now.isBefore(window.since().plus(LONGEST));
  }

  void forget(Lease lease) {
    windows.remove(Cache.metaNamespaceKeyFunc(lease));
  }
}
