package network.mandala.network.query;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.network.message.MessageReader;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.RequestFailed;
import network.mandala.text.PlainText;

/** Asks one peer. Thread-safe. */
public final class QueryClient {

  private final Host host;
  private final PeerId peer;
  private final List<String> addresses;

  /**
   * @param addresses dialed unless the peer is connected
   */
  public QueryClient(Host host, PeerId peer, List<String> addresses) {
    this.host = host;
    this.peer = peer;
    this.addresses = addresses;
  }

  public static ObjectNode query(String type) {
    return Json.object().put("type", type).put("version", Version.CURRENT.toString());
  }

  /** Returns a response that is no error. */
  public ObjectNode ask(ObjectNode query, Duration timeout)
      throws QueryFailed, InterruptedException {
    var response = exchange(QueryServer.PROTOCOL, query, timeout);
    if (response.path("type").asText().equals("error")) {
      throw new QueryFailed(
          PlainText.excerpt(response.path("code").asText()),
          PlainText.excerpt(response.path("message").asText()));
    }
    return response;
  }

  /** Returns if both speak a common version. */
  public void negotiate(Instant now, Duration timeout) throws QueryFailed, InterruptedException {
    ObjectNode response;
    try {
      response = exchange(Negotiation.PROTOCOL, Negotiation.request(host.id(), now), timeout);
    } catch (QueryFailed e) {
      if (e.code().equals(QueryFailed.UNSUPPORTED_QUERY)) {
        return;
      }
      throw e;
    }
    if (!response.path("success").asBoolean()) {
      throw new QueryFailed(
          QueryFailed.VERSION_MISMATCH, PlainText.excerpt(response.path("error").asText()));
    }
  }

  private ObjectNode exchange(String protocol, ObjectNode request, Duration timeout)
      throws QueryFailed, InterruptedException {
    var data = Json.bytes(request);
    if (data.length > Host.MAX_FRAME_BYTES) {
      throw new QueryFailed(QueryFailed.TOO_LARGE, "the request exceeds 1 MiB as JSON");
    }
    try {
      return MessageReader.object(host.request(peer, addresses, protocol, data, timeout))
          .orElseThrow(
              () -> new QueryFailed(QueryFailed.NO_RESPONSE, "its response is no JSON object"));
    } catch (RequestFailed e) {
      var code =
          switch (e.reason()) {
            case UNREACHABLE -> QueryFailed.UNREACHABLE;
            case UNSUPPORTED -> QueryFailed.UNSUPPORTED_QUERY;
            case NO_RESPONSE -> QueryFailed.NO_RESPONSE;
          };
      throw new QueryFailed(code, PlainText.excerpt(e.getMessage()));
    }
  }
}
