package network.mandala.operator.registry;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import network.mandala.operator.reconcile.Jobs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps writes away from the registry's garbage collection. A manifest that is pushed or deleted
 * meanwhile can make it delete layers that are in use.
 *
 * <p>The chart creates the collection's Job suspended. Every replica reads it, and issues no token
 * for writing that outlasts the Job's creation by more than {@link #NOTICE}. The Job is resumed
 * once those tokens are void. So the Job is the only state, and the registry is never restarted.
 * One thread runs it; any may read.
 *
 * <p>The registry's read-only mode would need two restarts, which break pulls, and a crash would
 * leave it on. Its descriptor cache is off, because it would keep reporting collected layers.
 */
public final class GarbageCollection {

  /** Between runs. */
  public static final Duration INTERVAL = Duration.ofSeconds(10);

  /** Longer than a token's lifetime, so that a replica need not see a new Job at once. */
  static final Duration NOTICE = RegistryGrants.TOKEN_LIFETIME.plusMinutes(5);

  /** The registry accepts a token for 60 seconds after its end. The rest is for unequal clocks. */
  static final Duration LEEWAY = Duration.ofSeconds(90);

  private static final Logger log = LoggerFactory.getLogger(GarbageCollection.class);

  private final KubernetesClient client;
  private final String namespace;
  private final Clock clock;
  private final Instant startedAt;
  private volatile Instant writableUntil = Instant.EPOCH;

  public GarbageCollection(KubernetesClient client, String namespace, Clock clock) {
    this.client = client;
    this.namespace = namespace;
    this.clock = clock;
    this.startedAt = clock.instant();
  }

  /** It stops advancing while the Jobs cannot be read, because one may have been created. */
  public Instant writableUntil() {
    return writableUntil;
  }

  /**
   * @param isSkipped whether the registry has lost data, or has no repository, on which its
   *     collection would fail
   */
  public void run(BooleanSupplier isSkipped) {
    var now = clock.instant();
    try {
      var jobs = client.batch().v1().jobs().inNamespace(namespace);
      var unfinished =
          jobs.withLabel("app.kubernetes.io/component", "registry-gc").list().getItems().stream()
              .filter(job -> !Jobs.isFinished(job))
              .toList();
      writableUntil = decideWritableUntil(unfinished, now);
      var missed = unfinished.stream().filter(job -> isMissed(job, now)).findFirst();
      if (missed.isPresent()) {
        delete(missed.get(), "it is older than this process");
        return;
      }
      var due = findDue(unfinished, now);
      if (due.isPresent() && isSkipped.getAsBoolean()) {
        delete(due.get(), "the registry is empty or has lost data");
      } else {
        due.ifPresent(this::resume);
      }
    } catch (KubernetesClientException e) {
      log.debug("The registry stays writable until {}", writableUntil, e);
    }
  }

  private static Instant decideWritableUntil(List<Job> unfinished, Instant now) {
    return unfinished.stream()
        .map(job -> Jobs.isSuspended(job) ? pauseOf(job) : Instant.EPOCH)
        .min(Comparator.naturalOrder())
        .orElse(now.plus(NOTICE));
  }

  /** One at a time, because each fails on a blob that the other has deleted. */
  private static Optional<Job> findDue(List<Job> unfinished, Instant now) {
    return unfinished.stream()
        .min(Comparator.comparing(GarbageCollection::pauseOf))
        .filter(_ -> unfinished.stream().allMatch(Jobs::isSuspended))
        .filter(job -> now.isAfter(pauseOf(job).plus(LEEWAY)));
  }

  /**
   * The process before this one may have been of a release that knows no pause, so its tokens may
   * still be valid. And after an outage, the hour of the schedule is over.
   */
  private boolean isMissed(Job job, Instant now) {
    return Jobs.isSuspended(job)
        && creationOf(job).isBefore(startedAt)
        && !now.isBefore(pauseOf(job));
  }

  private static Instant pauseOf(Job job) {
    return creationOf(job).plus(NOTICE);
  }

  private static Instant creationOf(Job job) {
    return Instant.parse(job.getMetadata().getCreationTimestamp());
  }

  private void delete(Job job, String why) {
    client.resource(job).delete();
    log.info("Job {} is deleted without collecting, because {}", job.getMetadata().getName(), why);
  }

  /** The version keeps it from resuming a later Job of the same name. */
  private void resume(Job job) {
    client
        .resource(job)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\": {\"resourceVersion\": \"%s\"}, \"spec\": {\"suspend\": false}}"
                .formatted(job.getMetadata().getResourceVersion()));
    log.info(
        "Job {} collects the registry's garbage. Pushes are paused until it ends",
        job.getMetadata().getName());
  }
}
