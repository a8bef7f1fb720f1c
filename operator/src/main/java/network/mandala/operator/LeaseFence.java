package network.mandala.operator;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import network.mandala.operator.config.OperatorConfig;

/**
 * Keeps a leader from acting while its Lease is overdue, because another replica may lead by then.
 * As an interceptor of the Kubernetes client, it stops all writes but those of that Lease. It stays
 * open on a replica that has never led. Thread-safe.
 */
public final class LeaseFence implements Interceptor {

  /**
   * Nobody can listen on port 0, so the write fails as in an outage. An exception would not do: the
   * client loses one that is thrown during a retry, and its caller then waits forever.
   */
  private static final URI NOWHERE = URI.create("http://127.0.0.1:0/the-lease-is-overdue");

  private final String leasePath;
  private final Clock clock;
  private volatile Instant openUntil = Instant.MAX;

  public LeaseFence(OperatorConfig.LeaderElection config, Clock clock) {
    this.leasePath = "/namespaces/%s/leases/%s".formatted(config.namespace(), config.leaseName());
    this.clock = clock;
  }

  synchronized void openUntil(Instant end) {
    openUntil = end;
    notifyAll();
  }

  boolean isOpen() {
    return clock.instant().isBefore(openUntil);
  }

  /** Runs the work once the fence is open, or not at all if the thread is interrupted first. */
  void runWhenOpen(Runnable work) {
    try {
      awaitOpen();
      work.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void awaitOpen() throws InterruptedException {
    while (!isOpen()) {
      wait();
    }
  }

  @Override
  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    if (!isOpen()
        && !request.method().equals("GET")
        && !request.uri().getPath().endsWith(leasePath)) {
      builder.uri(NOWHERE);
    }
  }
}
