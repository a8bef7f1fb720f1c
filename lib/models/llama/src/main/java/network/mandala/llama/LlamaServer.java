package network.mandala.llama;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.mandala.runtime.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Supervises llama-server, and restarts it when it exits or hangs. */
public final class LlamaServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(LlamaServer.class);
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofSeconds(1), 2, Duration.ofMinutes(1));
  private static final int MAX_FAILED_STARTS = 5;

  /** A GPU driver can take minutes to start, before the server listens. */
  private static final Duration MAX_START_SILENCE = Duration.ofMinutes(10);

  /** A server that ends sooner than this, time after time, is restarted with growing pauses. */
  private static final Duration STABLE = Duration.ofSeconds(10);

  private final HttpClient client;
  private final LlamaProgram program;
  private final LlamaProgram.Load load;
  private final Duration maxSilence;
  private final Consumer<ModelLoadException> giveUp;
  private volatile LlamaProcess child;
  private volatile URI address;
  private volatile boolean closed;
  private Thread supervisor;

  /**
   * @param maxSilence after which it counts as hung
   * @param giveUp called if it cannot be restarted
   */
  public LlamaServer(
      HttpClient client,
      LlamaProgram program,
      LlamaProgram.Load load,
      Duration maxSilence,
      Consumer<ModelLoadException> giveUp) {
    this.client = client;
    this.program = program;
    this.load = load;
    this.maxSilence = maxSilence;
    this.giveUp = giveUp;
  }

  /** Waits until the model is loaded, or throws {@link ModelLoadException}. */
  public void start() throws IOException, InterruptedException {
    var failure = launch();
    if (failure.isPresent()) {
      throw failure.get().toException();
    }
    supervisor = Thread.ofVirtual().name("llama-keeper").start(this::keep);
  }

  /** Empty during a restart. */
  public Optional<URI> address() {
    return Optional.ofNullable(address);
  }

  /** Waits for a restart to finish. Empty if that takes longer. */
  public synchronized Optional<URI> awaitAddress(Duration max) throws InterruptedException {
    long end = System.nanoTime() + max.toNanos();
    while (address == null && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    return address();
  }

  public boolean embeds() {
    return load.model().embeds();
  }

  /** Returns why the server did not start, if it did not. */
  private Optional<LlamaProcess.FailedStart> launch() throws IOException, InterruptedException {
    synchronized (this) {
      if (closed) {
        throw new InterruptedException("is ending");
      }
      child = LlamaProcess.start(client, program, load);
    }
    var failure = child.awaitLoad(MAX_START_SILENCE);
    synchronized (this) {
      if (failure.isEmpty() && !closed) {
        address = child.address();
        notifyAll();
      }
    }
    return failure;
  }

  private void keep() {
    try {
      for (int earlyEnds = 0; !closed; ) {
        long since = System.nanoTime();
        var end = child.awaitEnd(maxSilence);
        address = null;
        child.kill();
        earlyEnds = System.nanoTime() - since < STABLE.toNanos() ? earlyEnds + 1 : 0;
        if (!closed) {
          var pause = earlyEnds < 2 ? Duration.ZERO : BACKOFF.delay(earlyEnds - 2);
          log.warn(
              "llama-server {}; restarting it{}",
              end,
              pause.isZero() ? "" : " in " + pause.toSeconds() + " s");
          Thread.sleep(pause);
          restart();
        }
      }
    } catch (ModelLoadException e) {
      giveUp.accept(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      giveUp.accept(new ModelLoadException("CrashLooping", "llama-server cannot be started"));
    }
  }

  private void restart() throws IOException, InterruptedException {
    var failure = launch();
    for (int failed = 1; failure.isPresent(); failed++) {
      if (failed == MAX_FAILED_STARTS) {
        throw new ModelLoadException(
            "CrashLooping", "llama-server failed to restart: " + failure.get().description());
      }
      log.warn("llama-server {}; trying again", failure.get().description());
      Thread.sleep(BACKOFF.delay(failed));
      failure = launch();
    }
    log.info("llama-server has recovered");
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      address = null;
    }
    if (supervisor != null) {
      supervisor.interrupt();
    }
    if (child != null) {
      child.close();
    }
  }
}
