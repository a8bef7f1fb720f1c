package network.mandala.mesh.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.mandala.mesh.edge.Backend;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.message.Message;
import network.mandala.terminal.Failure;

/** One process from its bundle to its end, on a thread of its own. Thread-safe. */
final class Instance {
  private static final Duration GRACE = Duration.ofSeconds(10);
  private static final Duration DRAIN = Duration.ofSeconds(30);
  private static final Duration BRIEFLY = Duration.ofMillis(20);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final int FAILED_CHECKS = 5;
  private static final String SANDBOX_HINT =
      "; it ran in a sandbox, which hides this machine's files and enforces read_only_fs:"
          + " if that is the cause, restart the mesh with -isolation off,"
          + " which lets every spore read all keys and secrets, and allows -file only below /app";

  private final Slot slot;
  private final Revision revision;
  private final Context context;
  private final Semaphore wakeUps = new Semaphore(0);
  private final Thread thread = Thread.ofVirtual().name("instance").unstarted(this::run);
  private volatile Healthy healthy;
  private volatile OptionalInt cpuPercent = OptionalInt.empty();
  private volatile String failure;
  private volatile boolean isRetired;

  /**
   * What all instances share.
   *
   * @param startup how long a program may take to become healthy
   * @param onChange called when an instance has become healthy or has failed
   */
  record Context(
      Launcher launcher, Duration startup, Duration cpuInterval, Log log, Runnable onChange) {}

  /** Since when, by {@link System#nanoTime}, and where a program answers. */
  record Healthy(long sinceNanos, Backend backend, long pid) {
    Duration age() {
      return Duration.ofNanos(System.nanoTime() - sinceNanos);
    }
  }

  private Instance(Slot slot, Revision revision, Context context) {
    this.slot = slot;
    this.revision = revision;
    this.context = context;
  }

  static Instance start(Slot slot, Revision revision, Context context) {
    var instance = new Instance(slot, revision, context);
    instance.thread.start();
    return instance;
  }

  Slot slot() {
    return slot;
  }

  Revision revision() {
    return revision;
  }

  /** Stays after a failure. */
  Optional<Healthy> findHealthy() {
    return Optional.ofNullable(healthy);
  }

  /** The reading is a percentage of its CPU limit, and leaves out the program's start. */
  OptionalInt findCpuPercent() {
    return cpuPercent;
  }

  Optional<String> findFailure() {
    return Optional.ofNullable(failure);
  }

  /** Stops it once its requests have ended. The edge must no longer know it. */
  void retire() {
    isRetired = true;
    wakeUps.release();
  }

  boolean hasEnded() {
    return !thread.isAlive();
  }

  void awaitEnd(Duration atMost) throws InterruptedException {
    var _ = thread.join(atMost);
  }

  private void run() {
    try {
      try {
        supervise(context.launcher().launch(slot, revision));
      } catch (IOException | RuntimeException e) {
        fail(e instanceof Failure ? e.getMessage() : "it did not start: " + e);
      }
      context.launcher().cleanUp(slot);
    } catch (IOException | UncheckedIOException e) {
      context.log().warn("Cannot delete %s: %s", slot.folder(), Failure.words(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void supervise(Launcher.Launched launched) throws InterruptedException {
    var process = launched.process();
    var url = URI.create("http://127.0.0.1:" + launched.port());
    var backend = Backend.direct(new Message.Endpoint(slot.app(), url, slot.nodeId()));
    try {
      process.onExit(wakeUps::release);
      watch(process, backend, launched.limits());
      long deadline = System.nanoTime() + DRAIN.toNanos();
      while (backend.isBusy() && process.isAlive() && System.nanoTime() - deadline < 0) {
        Thread.sleep(BRIEFLY);
      }
    } catch (Failure e) {
      var cause =
          context.launcher().ranOutOfMemory(slot)
              ? "; one of its processes ran out of memory: raise memory_mb in its nutrients or Budget"
              : "";
      var hint =
          healthy == null && cause.isEmpty() && context.launcher().isolates() ? SANDBOX_HINT : "";
      fail(e.getMessage() + cause + "; its output is in " + slot.output().path() + hint);
    } finally {
      process.stop(GRACE);
      context.launcher().release(launched);
    }
  }

  /** Returns when it is retired. */
  private void watch(SporeProcess process, Backend backend, Limits limits)
      throws InterruptedException {
    long deadline = System.nanoTime() + context.startup().toNanos();
    int failedChecks = 0;
    CpuMeter meter = null;
    while (!isRetired) {
      if (!process.isAlive()) {
        throw new Failure(process.exitInWords());
      }
      if (HealthCheck.passes(backend.address())) {
        failedChecks = 0;
        if (healthy == null) {
          healthy = new Healthy(System.nanoTime(), backend, process.pid());
          context.onChange().run();
          meter = new CpuMeter(process.root(), limits.cpuMilli(), context.cpuInterval());
        }
      } else if (healthy == null && System.nanoTime() - deadline > 0) {
        throw new Failure(
            "it did not answer GET /health on PORT with 200 in %d ms (-startup)"
                .formatted(context.startup().toMillis()));
      } else if (healthy != null && ++failedChecks == FAILED_CHECKS) {
        throw new Failure("it failed " + FAILED_CHECKS + " health checks in a row");
      }
      if (meter != null) {
        cpuPercent = meter.update();
      }
      var pause = healthy == null ? BRIEFLY : CHECK_INTERVAL;
      var _ = wakeUps.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void fail(String reason) {
    failure = reason;
    context.onChange().run();
  }
}
