package network.mandala.operator.canary;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectCondition;
import network.mandala.crds.project.ProjectReason;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.runtime.PeriodicTasks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the canary's spec regularly and measures how soon it is reconciled. A spec change takes
 * the same path as any tenant's change. Thread-safe.
 *
 * <p>A controller can hang in a healthy process, so liveness fails if the change is not reconciled
 * in time.
 */
public final class Canary implements AutoCloseable {

  public static final String NAME = Project.CANARY;

  private static final Logger log = LoggerFactory.getLogger(Canary.class);

  /**
   * Separate from the operator's manager: the SDK applies the finalizer with that one, which would
   * remove all other fields it owns.
   */
  private static final String FIELD_MANAGER = "mandala-canary";

  private static final String TOUCHED = "touched ";

  /** A deleted canary is not recreated for this long, so that uninstalling can finish. */
  private static final Duration RECREATE_DELAY = Duration.ofMinutes(10);

  private final KubernetesClient client;
  private final Clock clock;
  private final Duration interval;
  private final Duration deadline;

  private final PeriodicTasks loop = new PeriodicTasks();

  /** Time of the oldest update that is not reconciled yet, or null. */
  private volatile Instant pendingSince;

  private volatile Duration lastLag = Duration.ZERO;
  private volatile Instant seenLast = Instant.MIN;

  public Canary(
      KubernetesClient client,
      MeterRegistry metrics,
      Clock clock,
      Duration interval,
      Duration deadline) {
    this.client = client;
    this.clock = clock;
    this.interval = interval;
    this.deadline = deadline;
    Gauge.builder("mandala.canary.lag.seconds", this, canary -> canary.lag().toMillis() / 1000.0)
        .description(
            "Time from a change of the canary to its reconcile, or the age of a pending change")
        .register(metrics);
  }

  /** Whether a resource exists only to prove that reconciling works. */
  public static boolean is(HasMetadata resource) {
    return NAME.equals(resource.getMetadata().getName())
        && resource.getMetadata().getAnnotations() != null
        && resource.getMetadata().getAnnotations().containsKey(ResourceAnnotations.CANARY);
  }

  /** Call this when the replica becomes the leader. */
  public void start() {
    loop.every(Duration.ZERO, interval, "canary", this::touch);
  }

  /** Records a reconcile of the canary and returns its status. */
  public ProjectStatus reconciled(Project live, Instant now) {
    var pending = pendingSince;
    var touched = touchOf(live);
    if (pending != null && touched.isPresent() && !touched.get().isBefore(pending)) {
      lastLag = Duration.between(pending, now);
      pendingSince = null;
    }
    var before = live.getStatus() == null ? List.<Condition>of() : live.getStatus().conditions();
    return new ProjectStatus(
        live.getMetadata().getGeneration(),
        null,
        null,
        null,
        null,
        null,
        Conditions.merge(
            before,
            List.of(
                Conditions.of(
                    ProjectCondition.READY.word(),
                    Conditions.TRUE,
                    ProjectReason.READY.word(),
                    "The operator updates this Project regularly to check that it is reconciling. It belongs to no tenant.")),
            live.getMetadata().getGeneration(),
            now));
  }

  /** Why the liveness probe should fail; empty while updates are reconciled in time. */
  public Optional<String> livenessFailure() {
    return pendingSince != null && lag().compareTo(deadline) > 0
        ? Optional.of("a change of Project " + NAME + " was not reconciled for " + lag())
        : Optional.empty();
  }

  private Duration lag() {
    var pending = pendingSince;
    return pending == null ? lastLag : Duration.between(pending, clock.instant());
  }

  private void touch() {
    livenessFailure().ifPresent(why -> log.warn("The liveness probe fails: {}", why));
    try {
      var now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
      var live = client.resources(Project.class).withName(NAME).get();
      if (live != null && live.isMarkedForDeletion()) {
        pendingSince = null;
        return;
      }
      if (live != null) {
        seenLast = now;
      } else if (seenLast.isAfter(now.minus(RECREATE_DELAY))) {
        pendingSince = null;
        return;
      }
      var first = pendingSince;
      pendingSince = first == null ? now : first;
      client.resource(touched(now)).fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply();
    } catch (KubernetesClientException e) {
      // A new process would not reach the API server either.
      pendingSince = null;
      log.warn("Cannot update the canary: {}", e.getMessage());
    }
  }

  private static Project touched(Instant now) {
    var project = new Project();
    project.getMetadata().setName(NAME);
    project.getMetadata().setAnnotations(Map.of(ResourceAnnotations.CANARY, "true"));
    project.setSpec(new ProjectSpec(TOUCHED + now, null, null, null, null, null, null));
    return project;
  }

  private static Optional<Instant> touchOf(Project project) {
    var name = project.getSpec() == null ? null : project.getSpec().displayName();
    if (name == null || !name.startsWith(TOUCHED)) {
      return Optional.empty();
    }
    try {
      return Optional.of(Instant.parse(name.substring(TOUCHED.length())));
    } catch (DateTimeParseException somebodyElseWroteIt) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    loop.cancel();
  }
}
