package network.mandala.gateway.http;

import java.util.function.Consumer;
import java.util.function.Function;
import network.mandala.runtime.http.Exchange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads each request for the gateway's routes and sends their reply. */
public final class GatewayHandler implements Consumer<Exchange> {
  private static final Logger log = LoggerFactory.getLogger(GatewayHandler.class);

  private final Function<Request, Reply> routes;

  public GatewayHandler(Function<Request, Reply> routes) {
    this.routes = routes;
  }

  @Override
  public void accept(Exchange exchange) {
    var requestId = exchange.header("x-request-id");
    if (!requestId.isEmpty()) {
      exchange.setHeader("x-request-id", requestId);
    }
    var raw = exchange.request();
    var request =
        new Request(
            exchange.method(),
            exchange.path(),
            raw.path() + (raw.search().equals("?") ? "" : raw.search()),
            exchange.body(),
            exchange.header("authorization"),
            exchange.header("x-api-key"),
            requestId,
            exchange.header("traceparent"),
            exchange.header("tracestate"),
            raw.remoteAddress());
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
      case Reply.Flow flow -> flow.source().writeTo(exchange::event);
    }
  }
}
