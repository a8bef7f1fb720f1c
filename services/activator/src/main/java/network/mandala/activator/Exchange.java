package network.mandala.activator;

import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import network.mandala.activator.endpoint.PodChoice;
import network.mandala.activator.endpoint.Session;
import network.mandala.proxy.ConnectionShares;
import network.mandala.proxy.ErrorResponse;
import network.mandala.proxy.HttpHead;
import network.mandala.proxy.Relay;

/**
 * One connection from the ingress controller: one request, passed on to the agent of its host, and
 * its answer.
 */
final class Exchange {
  static final String BLOCKED = "This project is blocked by its provider.";

  private final Function<String, Optional<ScaledToZeroAgent>> directory;
  private final Activity activity;
  private final ColdStartQueue waiting;
  private final MeterRegistry metrics;
  private final ConnectionShares shares;

  /** The result, as a metric label. */
  enum Outcome {
    PASSED,
    TURNED_AWAY,
    UNPAID,
    BLOCKED,
    PROTECTED,
    OVER_SHARE,
    UNKNOWN_HOST,
    MALFORMED,
    FAILED,
    UNUSED
  }

  Exchange(
      Function<String, Optional<ScaledToZeroAgent>> directory,
      Activity activity,
      ColdStartQueue waiting,
      MeterRegistry metrics,
      ConnectionShares shares) {
    this.shares = shares;
    this.metrics = metrics;
    this.directory = directory;
    this.activity = activity;
    this.waiting = waiting;
  }

  /** Serves the connection to its end, and leaves it to be closed. */
  void serve(Socket downstream) throws InterruptedException {
    var outcome = outcome(downstream);
    metrics
        .counter("mandala.activator.requests", "result", outcome.name().toLowerCase(Locale.ROOT))
        .increment();
  }

  private Outcome outcome(Socket downstream) throws InterruptedException {
    try {
      var request = HttpHead.readRequest(downstream);
      return request.isEmpty() ? Outcome.UNUSED : pass(request.get(), downstream);
    } catch (HttpHead.Malformed e) {
      return answer(downstream, "400 Bad Request", e.getMessage(), Outcome.MALFORMED);
    } catch (SocketTimeoutException e) {
      return answer(downstream, "408 Request Timeout", "the request timed out", Outcome.MALFORMED);
    } catch (IOException e) {
      return Outcome.UNUSED;
    }
  }

  private Outcome pass(HttpHead request, Socket downstream)
      throws IOException, InterruptedException {
    var agent = directory.apply(request.host());
    if (agent.isEmpty()) {
      return answer(downstream, "404 Not Found", "no agent serves this host", Outcome.UNKNOWN_HOST);
    }
    if (agent.get().blocked()) {
      ErrorResponse.of("403 Forbidden", BLOCKED)
          .with("Cache-Control", "no-store")
          .send(downstream, request);
      return Outcome.BLOCKED;
    }
    if (agent.get().unpaid() != null) {
      ErrorResponse.send(downstream, PaymentPage.answer(request, agent.get().unpaid()));
      return Outcome.UNPAID;
    }
    if (agent.get().access() != null) {
      // Only the access proxy serves it, and its route is about to lead there.
      ErrorResponse.of("503 Service Unavailable", "the agent's access is changing")
          .with("Retry-After", "1")
          .send(downstream, request);
      return Outcome.PROTECTED;
    }
    var share = shares.take(agent.get().namespace());
    if (share.isEmpty()) {
      ConnectionShares.REFUSAL.send(downstream, request);
      return Outcome.OVER_SHARE;
    }
    try (var _ = share.get();
        var use = activity.begin(agent.get());
        var relay = new Relay(downstream, Relay.LONGEST_SILENCE)) {
      return pass(agent.get(), request, relay);
    }
  }

  private Outcome pass(ScaledToZeroAgent agent, HttpHead request, Relay relay)
      throws InterruptedException {
    var choice = agent.sessionAffinity() ? Session.of(request) : new PodChoice.Any(request);
    boolean answered = false;
    try {
      var answer = ask(agent, choice, relay);
      answered = true;
      relay.answer(answer);
      return Outcome.PASSED;
    } catch (ColdStartQueue.Unavailable e) {
      relay.answer(
          ErrorResponse.of("503 Service Unavailable", e.getMessage()).with("Retry-After", "10"),
          request);
      return Outcome.TURNED_AWAY;
    } catch (IOException e) {
      if (!answered) {
        relay.answer(ErrorResponse.of("502 Bad Gateway", "the agent did not answer"), request);
      }
      // A client who has the whole answer often leaves before the pod closes.
      return answered && relay.clientLeft() ? Outcome.PASSED : Outcome.FAILED;
    }
  }

  /** Retries a repeatable request once, because a pod may terminate while it works. */
  private HttpHead ask(ScaledToZeroAgent agent, PodChoice choice, Relay relay)
      throws IOException, ColdStartQueue.Unavailable, InterruptedException {
    try {
      return askOnce(agent, choice, relay);
    } catch (IOException e) {
      if (e instanceof SocketTimeoutException
          || relay.clientLeft()
          || !choice.request().isRepeatable()) {
        throw e;
      }
      return askOnce(agent, choice, relay);
    }
  }

  private HttpHead askOnce(ScaledToZeroAgent agent, PodChoice choice, Relay relay)
      throws IOException, ColdStartQueue.Unavailable, InterruptedException {
    var connection = waiting.connect(agent, choice::order);
    return choice.answer(relay.ask(connection.socket(), choice.request()), connection.pod());
  }

  private static Outcome answer(Socket downstream, String status, String words, Outcome outcome) {
    ErrorResponse.of(status, words).send(downstream);
    return outcome;
  }
}
