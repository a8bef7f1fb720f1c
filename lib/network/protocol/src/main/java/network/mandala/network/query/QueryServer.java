package network.mandala.network.query;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Clock;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.http.Json;
import network.mandala.network.message.MessageReader;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers queries and negotiations. Every request gets a response. Thread-safe. */
public final class QueryServer {
  public static final String PROTOCOL = "/mvp/query/1.0.0";
  private static final Logger log = LoggerFactory.getLogger(QueryServer.class);

  /** Answers one type of query. */
  @FunctionalInterface
  public interface Handler {
    /**
     * @param caller authenticated by the connection
     */
    ObjectNode answer(PeerId caller, ObjectNode query) throws QueryFailed;
  }

  private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
  private final Clock clock;

  public QueryServer(Clock clock) {
    this.clock = clock;
    handle("ping", (_, _) -> response("pong").put("timestamp", clock.millis()));
  }

  public static ObjectNode response(String type) {
    return Json.object().put("type", type);
  }

  public void handle(String type, Handler handler) {
    handlers.put(type, handler);
  }

  public void serve(Host host) {
    host.serve(PROTOCOL, this::respond);
    host.serve(
        Negotiation.PROTOCOL,
        (_, data) ->
            Json.bytes(
                Negotiation.respond(
                    MessageReader.object(data).orElseGet(Json::object), clock.instant())));
  }

  private byte[] respond(PeerId caller, byte[] data) {
    try {
      var response = Json.bytes(answer(caller, data));
      return response.length <= Host.MAX_FRAME_BYTES
          ? response
          : error(
              QueryFailed.TOO_LARGE,
              "The response exceeds 1 MiB. Ask for a part, with filter.limit or output_offset.");
    } catch (QueryFailed e) {
      return error(e.code(), e.getMessage());
    } catch (RuntimeException e) {
      log.error("Answering a query of {} failed", caller, e);
      return error(QueryFailed.INTERNAL_ERROR, "This peer failed to answer. Try again.");
    }
  }

  private ObjectNode answer(PeerId caller, byte[] data) throws QueryFailed {
    var query =
        MessageReader.object(data)
            .orElseThrow(
                () -> new QueryFailed(QueryFailed.INVALID_REQUEST, "A query is a JSON object."));
    if (query.hasNonNull("version")
        && Version.of(query.get("version"))
            .filter(it -> it.major() == Version.CURRENT.major())
            .isEmpty()) {
      throw new QueryFailed(
          QueryFailed.VERSION_MISMATCH, "This peer speaks version " + Version.CURRENT + ".");
    }
    var handler = handlers.get(query.path("type").asText());
    if (handler == null) {
      throw new QueryFailed(
          QueryFailed.UNSUPPORTED_QUERY,
          "This peer answers: " + String.join(", ", new TreeSet<>(handlers.keySet())) + ".");
    }
    return handler.answer(caller, query);
  }

  private static byte[] error(String code, String message) {
    return Json.bytes(response("error").put("message", message).put("code", code));
  }
}
