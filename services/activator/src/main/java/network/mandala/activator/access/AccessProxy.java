package network.mandala.activator.access;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import network.mandala.proxy.HttpHead;
import network.mandala.proxy.ProxyServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for the ingress controller on one port, and for the pods of tenants on another. */
public final class AccessProxy implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(AccessProxy.class);

  /** A wallet's payment is a header, with the transactions that it spends. */
  private static final int MAX_HEAD_WITH_PAYMENT_BYTES = 256 * 1024;

  private static final Duration TO_STOP = Duration.ofSeconds(5);

  private final MeterRegistry metrics;
  private final Map<Outcome, Counter> counters = new EnumMap<>(Outcome.class);
  private final ProxyServer server;
  private final AccessExchange exchange;
  private final AtomicBoolean closing = new AtomicBoolean();
  private final int port;
  private final int internalPort;

  /**
   * @throws IOException when a port is taken
   */
  public AccessProxy(
      AccessSettings settings,
      AgentDirectory directory,
      PaymentStore payments,
      MeterRegistry metrics,
      Clock clock)
      throws IOException {
    this.metrics = metrics;
    server = new ProxyServer(settings.mostRequests(), settings.toDrain(), clock);
    exchange = new AccessExchange(server, settings, directory, payments, clock);
    metrics.gauge("mandala.activator.access.connections", server, ProxyServer::openRequests);
    port =
        server.listenGuarded(
            new InetSocketAddress(settings.host(), settings.port()),
            MAX_HEAD_WITH_PAYMENT_BYTES,
            call -> serve(new IncomingCall(call), exchange::fromOutside));
    internalPort =
        server.listenGuarded(
            new InetSocketAddress(settings.host(), settings.internalPort()),
            HttpHead.LARGEST,
            call -> serve(new IncomingCall(call), exchange::fromPod));
  }

  public int port() {
    return port;
  }

  public int internalPort() {
    return internalPort;
  }

  private Future<?> serve(IncomingCall call, Function<IncomingCall, Future<Outcome>> exchange) {
    return call.fault()
        .map(Future::<IncomingCall>failedFuture)
        .orElseGet(() -> Future.succeededFuture(call))
        .compose(exchange)
        .otherwise(failure -> refuse(call, failure))
        .andThen(served -> count(served.succeeded() ? served.result() : Outcome.FAILED));
  }

  private static Outcome refuse(IncomingCall call, Throwable failure) {
    if (!(failure instanceof Refusal)) {
      log.error("A request for {} failed", call.head().authority(), failure);
    }
    var refusal = Refusal.from(failure);
    call.send(refusal.answer(), List.of());
    return refusal.outcome();
  }

  private void count(Outcome outcome) {
    counters.computeIfAbsent(outcome, _ -> outcome.counter(metrics)).increment();
  }

  private void settleAll() {
    try {
      exchange.settleAll().await(TO_STOP.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      log.warn("The bridge does not answer, so the latest calls stay unpaid. Their holds expire");
    }
  }

  /** Takes no more requests, and lets those end that are served, also after their caller left. */
  @Override
  public void close() {
    if (closing.getAndSet(true)) {
      return;
    }
    try (server) {
      exchange.beginDrain();
      server.drain();
      settleAll();
    }
  }
}
