package network.mandala.mesh.edge;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.UUID;
import java.util.regex.Pattern;
import network.mandala.proxy.EdgeRequest;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.ErrorResponse;
import network.mandala.proxy.HttpHead;
import network.mandala.proxy.Relay;

/** One request and its answer. Unlike a cluster's edge, this one has no proxy in front of it. */
final class Exchange {
  private static final String HOPS = "X-Mycelium-Hops";
  private static final Pattern ID = Pattern.compile("[!-~]{1,128}");
  private static final Duration LONGEST_ANSWER = Duration.ofSeconds(60);

  /** A request that makes a program crash must not reach them all. */
  private static final int MAX_SENT = 2;

  private final Routes routes;
  private final RequestLog requests;
  private final Clock clock;

  Exchange(Routes routes, RequestLog requests, Clock clock) {
    this.routes = routes;
    this.requests = requests;
    this.clock = clock;
  }

  void serve(Socket client) throws InterruptedException {
    try {
      var head = HttpHead.readRequest(client);
      if (head.isPresent()) {
        var id =
            head.get()
                .value("x-request-id")
                .filter(ID.asMatchPredicate())
                .orElseGet(() -> UUID.randomUUID().toString());
        var believed = believed(head.get(), client).with("X-Request-Id", id);
        switch (EdgeRequest.of(believed, client.getInetAddress(), id)) {
          case EdgeRequest.Answer(var answer) -> marked(answer).send(client, believed);
          case EdgeRequest.Pass request -> pass(request, client);
        }
      }
    } catch (HttpHead.Malformed e) {
      marked(ErrorResponse.of("400 Bad Request", e.getMessage())).send(client);
    } catch (SocketTimeoutException _) {
      marked(ErrorResponse.of("408 Request Timeout", "the request timed out")).send(client);
    } catch (IOException _) {
      // The client has left.
    }
  }

  private HttpHead believed(HttpHead head, Socket client) {
    return head.has(HOPS) && routes.isOtherEdge(client.getInetAddress())
        ? head
        : head.without("X-Forwarded-For")
            .without("X-Forwarded-Host")
            .without("X-Forwarded-Proto")
            .without("Forwarded");
  }

  @SuppressWarnings("try") // Closing the relay waits for its upload, which an interrupt may end.
  private void pass(EdgeRequest.Pass request, Socket client) throws InterruptedException {
    long start = System.nanoTime();
    var head = request.request();
    int hops = head.value(HOPS).map(value -> value.equals("1") ? 1 : 2).orElse(0);
    var tried = new ArrayList<Endpoint>();
    try (var relay = new Relay(client, LONGEST_ANSWER)) {
      var refusal =
          ErrorResponse.of(
              "503 Service Unavailable", "No endpoints available for app " + request.app());
      for (int sent = 0; sent < (request.repeatable() ? MAX_SENT : 1) && !relay.clientLeft(); ) {
        var next = routes.acquire(request.app(), hops, tried);
        if (next.isEmpty()) {
          break;
        }
        var backend = next.get();
        tried.add(backend.address());
        refusal = ErrorResponse.of("502 Bad Gateway", "App " + request.app() + " did not answer");
        Socket socket = null;
        try {
          socket = backend.address().connect();
          sent++;
          var answer = relay.ask(socket, addressed(head, backend, hops));
          record(request, answer.status(), start);
          passOn(answer, head, relay);
          return;
        } catch (IOException e) {
          if (socket == null) {
            routes.rest(backend);
          } else if (e instanceof SocketTimeoutException) {
            refusal =
                ErrorResponse.of(
                    "504 Gateway Timeout",
                    "App %s did not answer in %d s"
                        .formatted(request.app(), LONGEST_ANSWER.toSeconds()));
            break;
          }
        } finally {
          backend.release();
        }
      }
      if (!relay.clientLeft()) {
        record(request, refusal.code(), start);
        relay.answer(marked(refusal).with("X-Request-Id", id(head)), head);
      }
    }
  }

  private void passOn(HttpHead answer, HttpHead request, Relay relay) throws InterruptedException {
    try {
      relay.answer(
          answer.endToEnd().with("X-Mycelium-Edge", time()).with("X-Request-Id", id(request)));
    } catch (IOException _) {
      // One side has left in the middle of the answer, which cannot be repeated.
    }
  }

  private static HttpHead addressed(HttpHead request, Backend backend, int hops) {
    if (backend.isDirect()) {
      return request.without(HOPS);
    }
    int target = request.start().indexOf(' ') + 1;
    var start = new StringBuilder(request.start()).insert(target, backend.pathPrefix());
    return request.withStart(start.toString()).with(HOPS, String.valueOf(hops + 1));
  }

  private void record(EdgeRequest.Pass request, int status, long startNanos) {
    requests.write(
        request.app(), request.request(), status, Duration.ofNanos(System.nanoTime() - startNanos));
    if (routes.knows(request.app())) {
      requests.count(request.app(), status);
    }
  }

  private ErrorResponse marked(ErrorResponse answer) {
    return answer.with("X-Mycelium-Edge", time());
  }

  private static String id(HttpHead request) {
    return request.value("x-request-id").orElseThrow();
  }

  private String time() {
    return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
        OffsetDateTime.now(clock).truncatedTo(ChronoUnit.SECONDS));
  }
}
