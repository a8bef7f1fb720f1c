package network.mandala.network.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.mandala.http.Json;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;

/** How two peers agree on a version and an encoding. A peer without it speaks 1.0.0 in JSON. */
final class Negotiation {
  static final String PROTOCOL = "/mvp/negotiate/1.0.0";
  private static final String JSON = "json";

  private Negotiation() {}

  static ObjectNode request(PeerId own, Instant now) {
    var request = Json.object().put("node_id", own.text()).put("timestamp", now.getEpochSecond());
    request.set("version", Version.CURRENT.toJson());
    request.set("min_version", Version.MINIMUM.toJson());
    return request.set("capabilities", capabilities());
  }

  static ObjectNode respond(JsonNode request, Instant now) {
    var error = findError(request);
    var response =
        Json.object()
            .put("success", error.isEmpty())
            .put("timestamp", now.getEpochSecond())
            .put("error", error.orElse(null));
    if (error.isEmpty()) {
      var theirs = Version.of(request.path("version")).orElseThrow();
      response
          .put("agreed_encoding", JSON)
          .set("agreed_version", Collections.min(List.of(theirs, Version.CURRENT)).toJson());
    } else {
      response.putNull("agreed_encoding").putNull("agreed_version");
    }
    return response.set("capabilities", capabilities());
  }

  private static Optional<String> findError(JsonNode request) {
    var version = Version.of(request.path("version"));
    var minimum = Version.of(request.path("min_version"));
    if (version.isEmpty() || minimum.isEmpty()) {
      return Optional.of("version and min_version must each have major, minor and patch");
    }
    if (version.get().compareTo(Version.MINIMUM) < 0) {
      return Optional.of(
          "version %s is older than this peer's minimum, %s"
              .formatted(version.get(), Version.MINIMUM));
    }
    if (Version.CURRENT.compareTo(minimum.get()) < 0) {
      return Optional.of(
          "this peer's version %s is older than min_version %s"
              .formatted(Version.CURRENT, minimum.get()));
    }
    if (request
        .path("capabilities")
        .path("encodings")
        .valueStream()
        .noneMatch(encoding -> JSON.equals(encoding.textValue()))) {
      return Optional.of("this peer speaks only the encoding json");
    }
    return Optional.empty();
  }

  private static ObjectNode capabilities() {
    var capabilities =
        Json.object()
            .put("streaming", false)
            .put("compression", false)
            .put("max_message_size", Host.MAX_MESSAGE_BYTES);
    capabilities.putArray("encodings").add(JSON);
    capabilities
        .putArray("message_types")
        .add("announce")
        .add("work_offer")
        .add("job_claim")
        .add("receipt");
    capabilities.putArray("extensions").add("acknowledgment").add("provider");
    return capabilities;
  }
}
