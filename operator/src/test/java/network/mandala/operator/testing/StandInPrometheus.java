package network.mandala.operator.testing;

import static network.mandala.fixtures.StubServer.requestText;
import static network.mandala.fixtures.StubServer.respond;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import network.mandala.fixtures.StubServer;

/** Says of one spore what it is told to, in the words of Prometheus, and of others nothing. */
public final class StandInPrometheus implements AutoCloseable {

  private final StubServer server;

  private StandInPrometheus(StubServer server) {
    this.server = server;
  }

  /**
   * @param values by a part of the query; each query must contain exactly one of these parts
   */
  public static StandInPrometheus start(String namespace, String app, Map<String, String> values) {
    var server = StubServer.start();
    server.on(
        "/api/v1/query",
        exchange -> {
          var query = URLDecoder.decode(requestText(exchange), StandardCharsets.UTF_8);
          var parts = values.keySet().stream().filter(query::contains).toList();
          if (parts.size() != 1) {
            throw new IllegalArgumentException("%s contains %s".formatted(query, parts));
          }
          var answer =
              """
                  {"status": "success", "data": {"resultType": "vector", "result": [
                    {"metric": {"namespace": "%s", "app": "%s"}, "value": [1, "%s"]}]}}\
                  """
                  .formatted(namespace, app, values.get(parts.getFirst()))
                  .getBytes(StandardCharsets.UTF_8);
          exchange.getResponseHeaders().set("Content-Type", "application/json");
          respond(exchange, 200, answer);
        });
    return new StandInPrometheus(server);
  }

  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
  }
}
