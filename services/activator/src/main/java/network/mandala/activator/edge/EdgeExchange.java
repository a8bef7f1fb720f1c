package network.mandala.activator.edge;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Function;
import network.mandala.proxy.ConnectionShares;
import network.mandala.proxy.EdgeRequest;
import network.mandala.proxy.ErrorResponse;
import network.mandala.proxy.HttpHead;
import network.mandala.proxy.Relay;
import network.mandala.proxy.Route;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection from the ingress controller: one request for a spore, and its answer. */
final class EdgeExchange {

  private static final Logger log = LoggerFactory.getLogger(EdgeExchange.class);
  private static final int MAX_ASKED = 2;

  private final Function<String, Optional<Route>> routes;
  private final Connector connector;
  private final EdgeMetrics metrics;
  private final EdgeTelemetry telemetry;
  private final Duration longestAnswer;
  private final Clock clock;
  private final ConnectionShares shares;

  /**
   * @param routes finds a spore's route by name
   * @param longestAnswer how long an instance may take to begin its answer
   */
  EdgeExchange(
      Function<String, Optional<Route>> routes,
      Connector connector,
      EdgeMetrics metrics,
      EdgeTelemetry telemetry,
      Duration longestAnswer,
      Clock clock,
      ConnectionShares shares) {
    this.shares = shares;
    this.routes = routes;
    this.connector = connector;
    this.metrics = metrics;
    this.telemetry = telemetry;
    this.longestAnswer = longestAnswer;
    this.clock = clock;
  }

  /** Serves the connection to its end, and leaves it to be closed. */
  void serve(Socket downstream) throws InterruptedException {
    try {
      var head = HttpHead.readRequest(downstream);
      if (head.isPresent()) {
        answer(head.get(), downstream);
      }
    } catch (HttpHead.Malformed e) {
      refuseUnread(ErrorResponse.of("400 Bad Request", e.getMessage()), downstream);
    } catch (SocketTimeoutException e) {
      refuseUnread(ErrorResponse.of("408 Request Timeout", "the request timed out"), downstream);
    } catch (IOException e) {
      log.debug("The client disconnected", e);
    }
  }

  private void answer(HttpHead head, Socket downstream) throws InterruptedException {
    try (var report = telemetry.begin(head)) {
      try {
        switch (EdgeRequest.of(head, downstream.getInetAddress(), report.id())) {
          case EdgeRequest.Answer it -> refuse(it.answer(), report).send(downstream, head);
          case EdgeRequest.Pass it -> pass(it, downstream, report);
        }
      } catch (HttpHead.Malformed e) {
        refuse(ErrorResponse.of("400 Bad Request", e.getMessage()), report).send(downstream);
      }
    }
  }

  private void refuseUnread(ErrorResponse answer, Socket downstream) {
    try (var report = telemetry.beginUnread()) {
      refuse(answer, report).send(downstream);
    }
  }

  private ErrorResponse refuse(ErrorResponse answer, RequestReport report) {
    metrics.refused(answer.code());
    report.answered(answer.code());
    return marked(answer, report.id());
  }

  private void pass(EdgeRequest.Pass request, Socket downstream, RequestReport report)
      throws InterruptedException {
    long start = System.nanoTime();
    var found = routes.apply(request.app());
    if (found.isEmpty()) {
      refuse(nobody(request.app()), report).send(downstream, request.request());
      return;
    }
    var route = found.get();
    report.routed(route);
    var share = shares.take(route.namespace());
    if (share.isEmpty()) {
      refuse(ConnectionShares.REFUSAL, report).send(downstream, request.request());
      return;
    }
    try (var _ = share.get();
        var relay = new Relay(downstream, longestAnswer)) {
      try {
        var answer = ask(request, route, relay, report);
        metrics.answered(route, answer.status(), since(start));
        report.answered(answer.status());
        relay.answer(marked(answer, report.id()));
      } catch (NotAnswered e) {
        if (relay.clientLeft()) {
          report.failed("the client left");
          return;
        }
        metrics.answered(route, e.answer.code(), since(start));
        report.answered(e.answer.code());
        report.failed(e.getMessage());
        relay.answer(marked(e.answer, report.id()), request.request());
      } catch (IOException e) {
        log.debug("A response was cut short", e);
      }
    }
  }

  /** No instance responded. The client receives the reason. */
  private static final class NotAnswered extends Exception {
    private static final long serialVersionUID = 1;
    private final transient ErrorResponse answer;

    NotAnswered(ErrorResponse answer) {
      this(answer, answer.text());
    }

    NotAnswered(ErrorResponse answer, String forTheLog) {
      super(forTheLog);
      this.answer = answer;
    }
  }

  /** Sends the request, and retries once on another instance if that is safe. */
  private HttpHead ask(EdgeRequest.Pass request, Route route, Relay relay, RequestReport report)
      throws NotAnswered {
    var endpoints = route.roundRobin();
    if (endpoints.isEmpty()) {
      throw new NotAnswered(nobody(request.app()));
    }
    for (int asked = 1; ; asked++) {
      // A single instance is tried again.
      var endpoint = endpoints.get((asked - 1) % endpoints.size());
      report.asked(endpoint);
      Socket pod;
      try {
        pod = connector.connect(endpoint);
      } catch (IOException e) {
        // Nothing was sent yet, so it is safe to try another instance.
        route.rest(endpoint);
        againOrGiveUp(asked, route, e);
        continue;
      }
      try {
        return relay.ask(pod, report.traced(request.request()));
      } catch (SocketTimeoutException e) {
        throw new NotAnswered(
            ErrorResponse.of(
                "504 Gateway Timeout",
                "App %s did not answer in %d s"
                    .formatted(request.app(), longestAnswer.toSeconds())));
      } catch (IOException e) {
        boolean last = !request.repeatable() || relay.clientLeft();
        againOrGiveUp(last ? MAX_ASKED : asked, route, e);
      }
    }
  }

  private void againOrGiveUp(int asked, Route route, IOException cause) throws NotAnswered {
    if (asked < MAX_ASKED) {
      metrics.askedAgain(route);
      return;
    }
    throw new NotAnswered(
        ErrorResponse.of("502 Bad Gateway", "App " + route.app() + " did not answer"),
        cause.toString());
  }

  private static ErrorResponse nobody(String app) {
    return ErrorResponse.of("503 Service Unavailable", "No endpoints available for app " + app);
  }

  private ErrorResponse marked(ErrorResponse answer, String id) {
    return answer.with("X-Mycelium-Edge", time()).with("X-Request-Id", id);
  }

  /** Preserves a protocol upgrade. */
  private HttpHead marked(HttpHead answer, String id) {
    return answer.endToEnd().with("X-Mycelium-Edge", time()).with("X-Request-Id", id);
  }

  /** RFC 3339, to the second, as the older edge has it. */
  private String time() {
    return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
        OffsetDateTime.now(clock).truncatedTo(ChronoUnit.SECONDS));
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }
}
