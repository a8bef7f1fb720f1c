package network.mandala.gateway.http;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import network.mandala.runtime.http.Exchange;
import network.mandala.runtime.http.HttpSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads each request for the gateway's routes and sends their reply. */
public final class GatewayHandler implements Consumer<Exchange> {
  private static final Logger log = LoggerFactory.getLogger(GatewayHandler.class);

  private static final Pattern LENGTH = Pattern.compile("\\d{1,9}");

  /** By default, the calls ahead wait up to two minutes for their model, and run for two more. */
  private static final Duration LARGE_BODY_WAIT = Duration.ofMinutes(4);

  private final HttpSettings settings;
  private final LargeBodies largeBodies;
  private final Function<Request, Reply> routes;

  public GatewayHandler(HttpSettings settings, Function<Request, Reply> routes) {
    this.settings = settings;
    this.largeBodies = new LargeBodies(settings, Runtime.getRuntime().maxMemory(), LARGE_BODY_WAIT);
    this.routes = routes;
  }

  @Override
  public void accept(Exchange exchange) {
    var requestId = exchange.header("x-request-id");
    if (!requestId.isEmpty()) {
      exchange.setHeader("x-request-id", requestId);
    }
    var length = exchange.header("content-length");
    if (exchange.path().startsWith("/v1/")
        && LENGTH.matcher(length).matches()
        && Integer.parseInt(length) > Math.min(settings.mostBodyBytes(), LargeBodies.MIN_BYTES)) {
      try (var large =
          largeBodies.of(exchange.request().body()::stream, Integer.parseInt(length))) {
        answer(exchange, "", large::read);
      }
    } else {
      var body = exchange.body();
      answer(exchange, body, _ -> body);
    }
  }

  private void answer(Exchange exchange, String body, UnaryOperator<String> modelBody) {
    var raw = exchange.request();
    var request =
        new Request(
            exchange.method(),
            exchange.path(),
            raw.path() + (raw.search().equals("?") ? "" : raw.search()),
            body,
            exchange.header("authorization"),
            exchange.header("x-api-key"),
            exchange.header("x-request-id"),
            exchange.header("traceparent"),
            exchange.header("tracestate"),
            raw.remoteAddress(),
            exchange.header("user-agent"),
            modelBody);
    try {
      send(routes.apply(request), exchange);
    } catch (Reply.Instead e) {
      send(e.reply(), exchange);
    } catch (RuntimeException e) {
      if (exchange.hasReplied()) {
        throw e;
      }
      log.error("A request failed", e);
      send(Reply.json(500, "{\"error\":\"internal-error\"}"), exchange);
    }
  }

  private static void send(Reply reply, Exchange exchange) {
    switch (reply) {
      case Reply.Whole whole -> {
        whole.headers().forEach(exchange::setHeader);
        exchange.reply(whole.status(), whole.contentType(), whole.body());
      }
      case Reply.Flow flow ->
          flow.source()
              .writeTo(
                  (name, json) -> {
                    if (json.isEmpty()) {
                      exchange.ping();
                    } else {
                      exchange.event(name, json);
                    }
                  });
    }
  }
}
