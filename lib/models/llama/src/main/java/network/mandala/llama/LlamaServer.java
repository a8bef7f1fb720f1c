package network.mandala.llama;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;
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
    if (!launch()) {
      throw new ModelLoadException(
          "ModelInvalid", "llama.cpp cannot load the model: " + child.ending());
    }
    supervisor = Thread.ofVirtual().name("llama-keeper").start(this::keep);
  }

  /** Empty during a restart. */
  public Optional<URI> address() {
    return Optional.ofNullable(address);
  }

  public boolean embeds() {
    return load.model().embeds();
  }

  private boolean launch() throws IOException, InterruptedException {
    synchronized (this) {
      if (closed) {
        throw new InterruptedException("is ending");
      }
      child = LlamaProcess.start(client, program, load);
    }
    boolean ready = child.awaitReady();
    if (ready) {
      address = child.address();
    }
    return ready;
  }

  private void keep() {
    try {
      while (!closed) {
        var end = child.awaitEnd(maxSilence);
        address = null;
        child.kill();
        if (!closed) {
          log.warn("llama-server {}; restarting it", end);
          restart();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      giveUp.accept(new ModelLoadException("CrashLooping", "llama-server cannot be started"));
    }
  }

  private void restart() throws IOException, InterruptedException {
    for (int failed = 1; !launch(); failed++) {
      if (failed == MAX_FAILED_STARTS) {
        giveUp.accept(
            new ModelLoadException(
                "CrashLooping", "llama-server failed to restart: " + child.ending()));
        return;
      }
      Thread.sleep(BACKOFF.delay(failed));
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
