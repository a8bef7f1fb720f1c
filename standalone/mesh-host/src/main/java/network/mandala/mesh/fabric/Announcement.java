package network.mandala.mesh.fabric;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.http.Json;
import network.mandala.mesh.agent.Load;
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
 * @param loads for the same apps; a version that cannot scale sends none
 * @param failing the apps that it still serves although their Plan fails there
 */
record Announcement(
    Instant sentAt,
    InetAddress address,
    List<Issued> messages,
    List<Message.Endpoint> endpoints,
    Map<String, Integer> instances,
    Map<String, Load> loads,
    Peer.Kind kind,
    List<String> failing) {

  Announcement at(Instant time) {
    return new Announcement(time, address, messages, endpoints, instances, loads, kind, failing);
  }

  byte[] bytes() {
    var json =
        Json.object()
            .put("sentAtMs", sentAt.toEpochMilli())
            .put("address", address.getHostAddress());
    var issued = json.putArray("messages");
    for (var it : messages) {
      var entry = issued.addObject().put("issuedAtMs", it.at().toEpochMilli());
      entry.set("message", it.message().json());
      if (!it.filesDigest().isEmpty()) {
        entry.put("files", it.filesDigest());
      }
    }
    json.putArray("endpoints").addAll(endpoints.stream().map(Message::json).toList());
    instances.forEach(json.putObject("instances")::put);
    var byApp = json.putObject("loads");
    loads.forEach(
        (app, load) ->
            byApp.putArray(app).add(load.measured()).add(load.cpuPercent()).add(load.wanted()));
    kind.writeTo(json);
    failing.forEach(json.putArray("failing")::add);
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
      var loads = new TreeMap<String, Load>();
      json.path("loads").forEachEntry((app, load) -> loads.put(app, load(load)));
      var failing = json.path("failing").valueStream().map(JsonNode::asText).toList();
      require(failing.stream().allMatch(Messages.APP.asMatchPredicate()), "failing must name apps");
      var kind = Peer.Kind.of(json);
      // An older version announces a max that nobody chose.
      var messages =
          json.path("messages")
              .valueStream()
              .map(Announcement::issued)
              .map(it -> kind == Peer.Kind.OLDER ? it.keepingSingleInstance() : it)
              .toList();
      return new Announcement(
          sentAt,
          InetAddress.ofLiteral(json.path("address").asText()),
          messages,
          json.path("endpoints").valueStream().map(Announcement::endpoint).toList(),
          instances,
          loads,
          kind,
          failing);
    } catch (IOException _) {
      throw new InvalidMessage("it is not JSON");
    } catch (IllegalArgumentException _) {
      throw new InvalidMessage("address must be an IP address");
    }
  }

  private static Issued issued(JsonNode json) {
    var message = Messages.parse(json.path("message"));
    require(!(message instanceof Message.Endpoint), "messages must be Plans and Budgets");
    var files = json.path("files").asText();
    require(files.isEmpty() || Messages.DIGEST.matcher(files).matches(), "files must be a digest");
    return new Issued(message, time(json.path("issuedAtMs")), files);
  }

  /** A load has no member names, so that the largest announcement fits into one gossip message. */
  private static Load load(JsonNode json) {
    require(
        json.isArray()
            && json.size() >= 3
            && json.valueStream().allMatch(it -> it.isInt() && it.intValue() >= 0),
        "a load must be three whole numbers");
    return new Load(json.get(0).intValue(), json.get(1).intValue(), json.get(2).intValue());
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
