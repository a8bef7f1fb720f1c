package network.mandala.bridge.schedule;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.bucket.Bucket;
import network.mandala.bucket.BucketSettings;
import network.mandala.bucket.ExportCopies;
import network.mandala.crds.project.Egress;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.ledger.change.Changes;
import network.mandala.runtime.AddressRules;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.archive.ExportKeys;
import network.mandala.text.PlainText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the exports that are due. They stream to their buckets, and use no disk. Thread-safe. */
public final class ScheduledExports {
  /** Who acts, in the audit log. */
  public static final String ACTOR = "export-schedule";

  private static final Logger log = LoggerFactory.getLogger(ScheduledExports.class);
  private static final Duration TIME_TO_RECORD = Duration.ofMinutes(5);
  private static final int SUCCEEDED = 200;
  private static final int FAILED = 502;

  private final ScheduleSettings settings;
  private final KubernetesClient client;
  private final ExportQueue queue;
  private final Exporter exporter;
  private final Changes audit;
  private final Clock clock;

  /** What the rest of the bridge does for a scheduled export. */
  public interface Exporter {
    Optional<Project> findProject(String name);

    boolean isOwner(String actor, Project project);

    /** Whether an export of this project could begin now. */
    boolean hasRoom(String project);

    /** Writes the archive. Its failures have words for the tenant. */
    void write(
        Project project,
        String agent,
        String passphrase,
        BooleanSupplier isAllowed,
        OutputStream out)
        throws IOException;
  }

  public ScheduledExports(
      ScheduleSettings settings,
      KubernetesClient client,
      Exporter exporter,
      Changes audit,
      Clock clock) {
    this.settings = settings;
    this.client = client;
    this.queue = new ExportQueue(client, clock);
    this.exporter = exporter;
    this.audit = audit;
    this.clock = clock;
  }

  /** Runs one to its end. Returns false if none is due. */
  public boolean runNext() {
    var claimed = queue.claim(settings.time().plus(TIME_TO_RECORD), exporter::hasRoom);
    if (claimed.isEmpty()) {
      return false;
    }
    var start = clock.instant();
    UnaryOperator<ExportSchedule> result =
        it -> it.failed("the provider could not carry it out", clock.instant());
    try {
      var failure = runAudited(claimed.get(), start);
      result =
          it -> failure.map(why -> it.failed(why, clock.instant())).orElse(it.succeeded(start));
    } finally {
      queue.finish(claimed.get(), result);
    }
    return true;
  }

  /** Returns why it has failed. One that cannot be recorded does not run. */
  private Optional<String> runAudited(ExportQueue.Due due, Instant start) {
    long change =
        audit.begun(start, ACTOR, "agent.export", due.project(), "", "agent " + due.agent());
    var failure = runInTime(due, start);
    audit.ended(change, failure.isEmpty() ? SUCCEEDED : FAILED, null);
    return failure;
  }

  /** An interruption ends whatever a virtual thread waits for. */
  private Optional<String> runInTime(ExportQueue.Due due, Instant start) {
    var threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      return threads
          .submit(() -> run(due, start))
          .get(settings.time().toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      return Optional.of(
          "it took longer than the %d minutes that the provider allows"
              .formatted(settings.time().toMinutes()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.of("the bridge was shut down");
    } catch (ExecutionException e) {
      log.warn("The scheduled export of {}/{} failed", due.project(), due.agent(), e.getCause());
      return Optional.of("the provider could not carry it out");
    } finally {
      threads.shutdownNow();
    }
  }

  private Optional<String> run(ExportQueue.Due due, Instant start) {
    var keys = ExportKeys.load(client, Namespaces.ofProject(due.project()), due.agent());
    if (keys.isEmpty()) {
      return Optional.of("its keys are gone, so an owner must schedule it again");
    }
    var project = findAllowed(due, keys.get());
    if (project.isEmpty()) {
      return Optional.of("whoever scheduled it is no owner any more, so an owner must do so again");
    }
    if (project.get().getSpec().isolation().egress() == Egress.NONE) {
      return Optional.of("the provider allows this project no connections to the internet");
    }
    try {
      upload(due, project.get(), keys.get(), start);
      return Optional.empty();
    } catch (IOException | TenantError e) {
      return Optional.of(PlainText.line(keys.get().redact(String.valueOf(e.getMessage()))));
    }
  }

  private void upload(ExportQueue.Due due, Project project, ExportKeys keys, Instant start)
      throws IOException {
    var address = BucketSettings.parseWithoutKey(keys.bucket());
    try (var http =
            new BucketHttp(new AddressRules(settings.allowAddresses(), settings.denyAddresses()));
        var bucket = new Bucket(address, http)) {
      new ExportCopies(bucket, due.agent())
          .add(
              start,
              due.uid().substring(0, 8),
              due.schedule().keep(),
              out ->
                  exporter.write(
                      project,
                      due.agent(),
                      keys.passphrase(),
                      () -> findAllowed(due, keys).isPresent() && queue.isWanted(due),
                      out));
    }
  }

  private Optional<Project> findAllowed(ExportQueue.Due due, ExportKeys keys) {
    return exporter.findProject(due.project()).filter(it -> exporter.isOwner(keys.owner(), it));
  }
}
