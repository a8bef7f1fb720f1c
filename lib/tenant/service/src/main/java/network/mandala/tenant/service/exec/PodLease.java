package network.mandala.tenant.service.exec;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.OneOffPod;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.tenant.service.progress.Waiting;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a one-off pod for as long as this is open. */
public final class PodLease implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PodLease.class);
  private static final Duration RENEWAL = Duration.ofSeconds(45);
  private static final Duration LAST_RENEWAL = Duration.ofSeconds(10);

  private final String id = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
  private final CountDownLatch closed = new CountDownLatch(1);
  private final ProjectApi project;
  private final String agent;
  private final Thread renewals;
  private final Runnable release;

  /**
   * @param hold asks for the pod with this ID
   * @param guard wraps the release, so that a process can also run it when it ends
   */
  public PodLease(
      ProjectApi project, String agent, Consumer<String> hold, UnaryOperator<Runnable> guard) {
    this.project = project;
    this.agent = agent;
    hold.accept(id);
    renewals = Thread.ofVirtual().name("one-off").start(() -> renew(hold));
    release = guard.apply(this::release);
  }

  public OneOffPod load() {
    return project.oneOffs().get(agent, id);
  }

  /** Returns the pod's name once it runs. */
  public String await(Waiting waiting) {
    return waiting
        .follow(
            this::load,
            found ->
                found.pod() == null
                    ? new Progress.Underway(found.message())
                    : new Progress.Arrived())
        .pod();
  }

  private void renew(Consumer<String> hold) {
    try {
      while (!closed.await(RENEWAL.toSeconds(), TimeUnit.SECONDS)) {
        try {
          hold.accept(id);
        } catch (RuntimeException e) {
          log.warn("A one-off pod of agent {} was not renewed: {}", agent, e.getMessage());
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** An interrupted thread releases it too, because the pod is charged. */
  private void release() {
    closed.countDown();
    boolean isInterrupted = Thread.interrupted();
    try {
      if (!renewals.join(LAST_RENEWAL)) {
        renewals.interrupt();
      }
      project.oneOffs().release(agent, id);
    } catch (InterruptedException _) {
      isInterrupted = true;
    } catch (TenantError | KubernetesClientException _) {
      // It ends by itself when its time is up.
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() {
    release.run();
  }
}
