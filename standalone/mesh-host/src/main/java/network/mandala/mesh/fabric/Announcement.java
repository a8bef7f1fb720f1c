package network.mandala.mesh.fabric;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.http.Json;
import network.mandala.mesh.message.InvalidMessage;
import network.mandala.mesh.message.Issued;
import network.mandala.mesh.message.Message;
import network.mandala.mesh.message.Messages;

/**
 * All that one machine has to say; it replaces the one before. Gossipsub signs it with that
 * machine's key.
 *
 * @param address of the machine
 * @param messages the Plans and Budgets that it has issued
 * @param endpoints its edge, for each app that it serves
 * @param instances how many serve, for each app of which it takes a share
 */
record Announcement(
    Instant sentAt,
    InetAddress address,
    List<Issued> messages,
    List<Message.Endpoint> endpoints,
    Map<String, Integer> instances) {

  Announcement at(Instant time) {
    return new Announcement(time, address, messages, endpoints, instances);
  }

  byte[] bytes() {
    var json =
        Json.object()
            .put("sentAtMs", sentAt.toEpochMilli())
            .put("address", address.getHostAddress());
    var issued = json.putArray("messages");
    messages.forEach(
        it ->
            issued
                .addObject()
                .put("issuedAtMs", it.at().toEpochMilli())
                .set("message", it.message().json()));
    json.putArray("endpoints").addAll(endpoints.stream().map(Message::json).toList());
    instances.forEach(json.putObject("instances")::put);
    return Json.bytes(json);
  }

  /**
   * @throws InvalidMessage if it is none
   */
  static Announcement parse(byte[] bytes) {
    try {
      var json = Json.STRICT.readTree(bytes);
      var sentAt = time(json.path("sentAtMs"));
      var instances = new TreeMap<String, Integer>();
      for (var app : json.path("instances").properties()) {
        require(app.getValue().isInt(), "instances must be whole numbers");
        instances.put(app.getKey(), app.getValue().intValue());
      }
      return new Announcement(
          sentAt,
          InetAddress.ofLiteral(json.path("address").asText()),
          json.path("messages").valueStream().map(Announcement::issued).toList(),
          json.path("endpoints").valueStream().map(Announcement::endpoint).toList(),
          instances);
    } catch (IOException _) {
      throw new InvalidMessage("it is not JSON");
    } catch (IllegalArgumentException _) {
      throw new InvalidMessage("address must be an IP address");
    }
  }

  private static Issued issued(JsonNode json) {
    var message = Messages.parse(json.path("message"));
    require(!(message instanceof Message.Endpoint), "messages must be Plans and Budgets");
    return new Issued(message, time(json.path("issuedAtMs")));
  }

  private static Message.Endpoint endpoint(JsonNode json) {
    if (Messages.parse(json) instanceof Message.Endpoint endpoint) {
      return endpoint;
    }
    throw new InvalidMessage("endpoints must be Endpoints");
  }

  private static Instant time(JsonNode millis) {
    require(
        millis.isIntegralNumber() && millis.canConvertToLong(),
        "a time must be milliseconds since 1970");
    return Instant.ofEpochMilli(millis.longValue());
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new InvalidMessage(otherwise);
    }
  }
}
