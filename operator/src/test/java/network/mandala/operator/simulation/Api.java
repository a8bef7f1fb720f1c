package network.mandala.operator.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.zjsonpatch.JsonPatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;

/**
 * Answers the requests of Kubernetes clients from the {@link Store}. Each write of an Agent's spec
 * goes through the real API server, whose defaults, rules and field owners the tenant service
 * relies on. All other writes stay in memory, because there they take a hundredth of the time.
 */
final class Api {
  private static final Pattern PATH =
      Pattern.compile(
          "/(?:api|apis/[^/]+)/[^/]+/(?:namespaces/([^/]+)/)?([^/]+)(?:/([^/]+)(?:/([^/]+))?)?");
  private static final Pattern REQUIREMENT =
      Pattern.compile("(!?)([\\w./-]+)(?:(!?=)=?([^,]*)| (in|notin) \\(([^)]*)\\))?");
  private static final List<String> KEPT_HERE =
      List.of("uid", "resourceVersion", "creationTimestamp", "deletionTimestamp", "finalizers");

  record Request(String method, URI uri, String contentType, String body) {
    String query(String name) {
      return Stream.of(Objects.requireNonNullElse(uri.getRawQuery(), "").split("&"))
          .filter(pair -> pair.startsWith(name + "="))
          .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8))
          .findFirst()
          .orElse("");
    }
  }

  record Response(int code, String body) {
    static Response failure(int code, String reason) {
      var status = Json.object().put("apiVersion", "v1").put("kind", "Status").put("code", code);
      return new Response(code, status.put("reason", reason).put("message", reason).toString());
    }
  }

  /** What a request is about. A part that its path lacks is empty. */
  private record Address(String namespace, String kind, String name, String part) {}

  /** A client's watch, which gets its events only when the simulation says so. */
  final class Watch {
    private final Request request;
    private final Address address;
    private final Predicate<JsonNode> selects;
    private final Consumer<String> receiver;
    private int next;

    Watch(Request request, Consumer<String> receiver) {
      this.request = request;
      this.address = address(request).orElseThrow();
      this.selects = selector(request, address);
      this.receiver = receiver;
      next = Integer.parseInt(this.request.query("resourceVersion")) - 1;
    }

    String kind() {
      return address.kind();
    }

    void deliver() {
      while (next < store.changes().size()) {
        var change = store.changes().get(next++);
        if (change.kind().equals(kind()) && selects.test(change.object())) {
          var type =
              change.after() == null ? "DELETED" : change.before() == null ? "ADDED" : "MODIFIED";
          receiver.accept(
              Json.object().put("type", type).set("object", change.object()).toString());
        }
      }
    }
  }

  private final Store store;
  private final KubernetesClient real;

  /** What was last applied to each object, by UID and part. The operator is the only applier. */
  private final Map<String, JsonNode> applied = new HashMap<>();

  Api(Store store, KubernetesClient real) {
    this.store = store;
    this.real = real;
  }

  synchronized Response answer(Request request) {
    var address = address(request).orElse(null);
    if (address == null) {
      return forward(request);
    }
    var body = parse(request.body());
    var name = request.method().equals("POST") ? Store.name(body) : address.name();
    var live = store.find(address.kind(), address.namespace(), name).orElse(null);
    var version = body.findPath("resourceVersion").asText();
    if (request.method().equals("GET") && name.isEmpty()) {
      return list(request, address);
    }
    if (live == null && !creates(request, address, body)) {
      return Response.failure(404, "NotFound");
    }
    if (live != null && request.method().equals("POST")) {
      return Response.failure(409, "AlreadyExists");
    }
    if (live != null
        && !version.isEmpty()
        && !version.equals(live.at("/metadata/resourceVersion").asText())) {
      return Response.failure(409, "Conflict");
    }
    return switch (request.method()) {
      case "GET" -> new Response(200, address.part().equals("log") ? "" : live.toString());
      case "DELETE" -> delete(address.kind(), live, body);
      default ->
          address.kind().equals("agents") && address.part().isEmpty()
              ? writeAgent(request, live, body)
              : new Response(200, write(request, address, live, body).toString());
    };
  }

  /** A status is kept in memory, where no schema checks it. */
  Optional<String> findRefusalOfStatus(ObjectNode agent) {
    var patch = agent.deepCopy().retain("apiVersion", "kind", "status");
    patch.putObject("metadata").put("name", Store.name(agent));
    var path =
        "apis/%s/namespaces/%s/agents/%s/status?dryRun=All&fieldManager=test&fieldValidation=Strict"
            .formatted(agent.get("apiVersion").asText(), People.NAMESPACE, Store.name(agent));
    var uri = URI.create(real.getMasterUrl().toString()).resolve(path);
    return Optional.of(
            forward(new Request("PATCH", uri, "application/apply-patch+yaml", patch.toString())))
        .filter(answer -> answer.code() != 200)
        .map(Response::body);
  }

  /** Call it when an Agent has left the store. */
  void forgetAgent(JsonNode agent) {
    real.resources(Agent.class).inNamespace(People.NAMESPACE).withName(Store.name(agent)).delete();
  }

  private static boolean creates(Request request, Address address, JsonNode body) {
    return request.method().equals("POST")
        || (request.contentType().contains("apply")
            && address.part().isEmpty()
            && !body.path("metadata").has("uid"));
  }

  private Response list(Request request, Address address) {
    var list = Json.object().put("apiVersion", "v1").put("kind", "List");
    list.putObject("metadata").put("resourceVersion", String.valueOf(store.changes().size() + 1));
    store.list(address.kind()).stream()
        .filter(selector(request, address))
        .forEach(list.putArray("items")::add);
    return new Response(200, list.toString());
  }

  private Response delete(String kind, ObjectNode live, JsonNode options) {
    if (options.path("propagationPolicy").asText().equals("Orphan")) {
      for (var pod : store.ownedBy(live, "pods")) {
        store.edit("pods", pod, copy -> copy.withObject("/metadata").remove("ownerReferences"));
      }
    }
    store.delete(kind, live);
    return new Response(200, live.toString());
  }

  private ObjectNode write(Request request, Address address, ObjectNode live, JsonNode body) {
    ObjectNode next;
    if (live == null || request.method().equals("PUT")) {
      next = body.deepCopy();
    } else if (body.isArray()) {
      next = (ObjectNode) JsonPatch.apply(body, live);
    } else {
      next = live.deepCopy();
      if (request.contentType().contains("apply")) {
        removeDropped(next, applied.get(Store.uid(live) + address.part()), body);
      }
      merge(next, body);
    }
    var written = store.put(address.kind(), next);
    if (request.contentType().contains("apply")) {
      applied.put(Store.uid(written) + address.part(), body);
    }
    return written;
  }

  private Response writeAgent(Request request, ObjectNode live, JsonNode body) {
    if (body.path("metadata") instanceof ObjectNode metadata) {
      metadata.remove(KEPT_HERE);
      if (request.method().equals("PUT")) {
        var stored = parse(forward(new Request("GET", request.uri(), "", null)).body());
        metadata.set("resourceVersion", stored.at("/metadata/resourceVersion"));
      }
    }
    var answer =
        forward(
            new Request(request.method(), request.uri(), request.contentType(), body.toString()));
    if (answer.code() >= 300 || !request.query("dryRun").isEmpty()) {
      return answer;
    }
    var next = (ObjectNode) parse(answer.body());
    next.withObject("/metadata").remove(KEPT_HERE);
    if (live != null) {
      next.withObject("/metadata")
          .setAll(live.withObject("/metadata").deepCopy().retain(KEPT_HERE));
      next.setAll(live.deepCopy().retain("status"));
    }
    return new Response(200, store.put("agents", next).toString());
  }

  private Response forward(Request request) {
    var http = real.getHttpClient();
    var builder = http.newHttpRequestBuilder().uri(request.uri());
    if (request.body() != null) {
      builder.method(request.method(), request.contentType(), request.body());
    }
    var answer = http.sendAsync(builder.build(), String.class).join();
    return new Response(answer.code(), answer.body());
  }

  private static void merge(ObjectNode target, JsonNode patch) {
    patch.forEachEntry(
        (field, value) -> {
          if (value.isNull()) {
            target.remove(field);
          } else if (value.isObject()) {
            merge(target.withObjectProperty(field), value);
          } else {
            target.set(field, value);
          }
        });
  }

  /** An apply removes the fields that the one before it had, and it lacks. */
  private static void removeDropped(ObjectNode target, JsonNode before, JsonNode now) {
    if (before == null) {
      return;
    }
    before.forEachEntry(
        (field, value) -> {
          if (value.isObject() && target.get(field) instanceof ObjectNode child) {
            removeDropped(child, value, now.path(field));
            if (child.isEmpty() && !now.has(field)) {
              target.remove(field);
            }
          } else if (!now.has(field) && !KEPT_HERE.contains(field)) {
            target.remove(field);
          }
        });
  }

  private static Predicate<JsonNode> selector(Request request, Address address) {
    var labels = requirements(request.query("labelSelector"), Store::label);
    var fields =
        requirements(
            request.query("fieldSelector"),
            (object, field) -> object.at("/" + field.replace('.', '/')).asText());
    return labels
        .and(fields)
        .and(
            object ->
                address.namespace().isEmpty()
                    || address.namespace().equals(object.at("/metadata/namespace").asText()));
  }

  private static Predicate<JsonNode> requirements(
      String text, BiFunction<JsonNode, String, String> read) {
    Predicate<JsonNode> all = _ -> true;
    for (var part : REQUIREMENT.matcher(text).results().toList()) {
      var values = part.group(4) == null ? part.group(6) : part.group(4);
      var allowed = values == null ? List.of("") : List.of(values.split(","));
      boolean negated =
          values == null
              ? part.group(1).isEmpty()
              : "!=".equals(part.group(3)) || "notin".equals(part.group(5));
      all = all.and(object -> allowed.contains(read.apply(object, part.group(2))) != negated);
    }
    return all;
  }

  /** Empty for the discovery of kinds. */
  private static Optional<Address> address(Request request) {
    return Optional.of(PATH.matcher(request.uri().getPath()))
        .filter(Matcher::matches)
        .map(
            path -> {
              IntFunction<String> group =
                  index -> Objects.requireNonNullElse(path.group(index), "");
              return new Address(group.apply(1), group.apply(2), group.apply(3), group.apply(4));
            });
  }

  private static JsonNode parse(String text) {
    try {
      return Json.PLAIN.readTree(Objects.requireNonNullElse(text, "{}"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
