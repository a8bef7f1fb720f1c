package network.mandala.bridge.export;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import network.mandala.bridge.export.RunningExport.Kind;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.archive.ApplicationExport;
import network.mandala.tenant.service.archive.ArchiveWriter;
import network.mandala.tenant.service.archive.LeasedDataPods;
import network.mandala.tenant.service.progress.Waiting;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The exports that this replica runs. Each takes about 25 MiB of heap and no disk. Thread-safe. */
public final class Exports implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Exports.class);
  private static final int MAX_AT_ONCE = 4;

  /** Their readers set their pace, so they must leave room for the two scheduled exports. */
  private static final int MAX_DOWNLOADS = 2;

  private static final Duration POD_START = Duration.ofMinutes(10);

  /** This takes 128 MiB. The command line's 256 MiB are more than half of the default heap. */
  private static final int WORK_FACTOR = 17;

  /** It derives one key at a time, and holds up no virtual threads meanwhile. */
  private final ExecutorService keys =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("export-keys").daemon().factory());

  private final Map<String, RunningExport> byProject = new ConcurrentHashMap<>();
  private final Clock clock;

  public Exports(Clock clock) {
    this.clock = clock;
  }

  /**
   * Writes a scheduled archive on the calling thread, which should be a virtual one. The caller
   * audits it, and closes the stream.
   *
   * @return the description without its secrets
   * @throws TenantError RATE_LIMITED as {@link #requireRoom(String)} does, and then nothing was
   *     written
   * @throws IOException with words for the tenant; what was written does not open
   */
  public ArchivedApplication write(
      ExportRequest request, OutputStream out, Consumer<String> progress) throws IOException {
    return write(request, Kind.SCHEDULED, out, progress);
  }

  ArchivedApplication write(
      ExportRequest request, Kind kind, OutputStream out, Consumer<String> progress)
      throws IOException {
    var project = request.project().name();
    try (var running = enter(project, new RunningExport(kind, request.isAllowed(), clock))) {
      try {
        running.requireAllowed();
        return run(request, running.watch(out), progress.andThen(_ -> running.advance()));
      } catch (IOException | RuntimeException e) {
        throw new IOException(running.whyStopped().orElseGet(() -> explain(e, request)), e);
      } finally {
        byProject.remove(project);
      }
    }
  }

  /**
   * @throws TenantError RATE_LIMITED if a scheduled export of this project would have to wait
   */
  public void requireRoom(String project) {
    requireRoom(project, Kind.SCHEDULED);
  }

  void requireRoom(String project, Kind kind) {
    if (byProject.containsKey(project)) {
      throw new TenantError(
          ErrorCode.RATE_LIMITED, "another export of this project is running: wait for its end");
    }
    long downloads = byProject.values().stream().filter(it -> it.kind() == Kind.DOWNLOAD).count();
    if (byProject.size() >= MAX_AT_ONCE || (kind == Kind.DOWNLOAD && downloads >= MAX_DOWNLOADS)) {
      throw new TenantError(
          ErrorCode.RATE_LIMITED,
          "the provider is busy with other exports: try again later, or run 'mandala agent export'");
    }
  }

  private synchronized RunningExport enter(String project, RunningExport export) {
    requireRoom(project, export.kind());
    byProject.put(project, export);
    return export;
  }

  private ArchivedApplication run(
      ExportRequest request, OutputStream out, Consumer<String> progress) throws IOException {
    // The header waits here, so that a slow reader cannot hold the thread of the keys.
    var buffered = new BufferedOutputStream(out);
    var archive = open(buffered, request.passphrase());
    buffered.flush();
    var waiting =
        new Waiting(
            progress,
            POD_START,
            "Export again when that is solved",
            message -> new TenantError(ErrorCode.CONFLICT, message));
    var pods = new LeasedDataPods(request.project(), waiting, UnaryOperator.identity());
    return new ApplicationExport(request.project(), pods, progress).write(request.agent(), archive);
  }

  private ArchiveWriter open(OutputStream out, String passphrase) throws IOException {
    var opening = keys.submit(() -> new ArchiveWriter(out, passphrase, WORK_FACTOR));
    try {
      return opening.get();
    } catch (InterruptedException _) {
      opening.cancel(false);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("it was interrupted");
    } catch (ExecutionException e) {
      log.warn("Cannot derive an export's key: raise bridge.resources.limits.memory", e.getCause());
      throw new IOException("the provider lacks the memory for it: run 'mandala agent export'", e);
    }
  }

  private static String explain(Exception e, ExportRequest request) {
    if (e instanceof IOException || e instanceof TenantError) {
      return e.getMessage() == null ? "a connection was cut off: export again" : e.getMessage();
    }
    if (e instanceof KubernetesClientException || e instanceof LedgerUnavailable) {
      log.warn("{} failed: {}", request, e.getMessage());
      return "the provider's cluster was unavailable: export again";
    }
    log.error("{} failed", request, e);
    return "the provider had an internal error";
  }

  /** Stops those that are too slow, and those of tenants whose access has ended. */
  public void stopDue() {
    for (var entry : byProject.entrySet()) {
      try {
        entry.getValue().stopIfDue();
      } catch (LedgerUnavailable | KubernetesClientException e) {
        log.warn("Cannot check access to the export of {}: {}", entry.getKey(), e.getMessage());
      }
    }
  }

  @Override
  public void close() {
    byProject.values().forEach(export -> export.stop("the bridge is shutting down: export again"));
    keys.shutdown();
  }
}
