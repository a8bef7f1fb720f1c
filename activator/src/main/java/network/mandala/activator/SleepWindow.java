package network.mandala.activator;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The moments in which an agent may be falling asleep. A report that comes at the end of the idle
 * time can be too late for the operator: the pods still look ready, and end a few seconds later in
 * the middle of an answer. Safe to use from many threads.
 */
final class SleepWindow {

  /** For a report to reach the operator, and for the end of a pod to be known here. */
  static final Duration MARGIN = Duration.ofSeconds(2);

  private final Map<String, Instant> openUntil = new ConcurrentHashMap<>();

  /** Takes note of a Lease as it is now, or was until now. */
  void observe(Lease lease, Instant now) {
    if (SleepyAgent.sleepsAt(lease).filter(now.plus(MARGIN)::isAfter).isPresent()) {
      openUntil.put(Cache.metaNamespaceKeyFunc(lease), now.plus(MARGIN));
    }
  }

  boolean isOpen(Lease lease, Instant now) {
    return now.isBefore(openUntil.getOrDefault(Cache.metaNamespaceKeyFunc(lease), Instant.EPOCH));
  }

  void forget(Lease lease) {
    openUntil.remove(Cache.metaNamespaceKeyFunc(lease));
  }
}
