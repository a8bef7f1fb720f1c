package network.mandala.bridge.v2;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import network.mandala.crds.format.Formats;
import network.mandala.http.Json;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.Catalog;
import network.mandala.tenant.api.Endpoint;
import network.mandala.tenant.api.Schemas;

/**
 * The document that describes {@code /v2}, made of the resources' {@link Route}s and the catalog's
 * operations. A test checks that it lists the routes that are served.
 */
public final class OpenApi {
  private static final String JSON = "application/json";
  private static final String FAILED = "It was refused, or failed.";

  private static final List<Tag> TAGS =
      List.of(
          new Tag("Node", RootResource.class),
          new Tag(
              "Console",
              SessionResource.class,
              PasskeyResource.class,
              AgentSignInResource.class,
              AllowanceResource.class,
              GrantResource.class),
          new Tag("Projects", ProjectResource.class),
          new Tag("Admins", AdminResource.class, JoinResource.class),
          new Tag(
              "Agents",
              AgentResource.class,
              ExecResource.class,
              LogResource.class,
              RemovedDataResource.class,
              GitWebhookResource.class),
          new Tag("Deployments", DeploymentResource.class, DeploymentEvents.class),
          new Tag("Domains", DomainResource.class),
          new Tag("Transfers", TransferResource.class, ExportResource.class),
          new Tag("Money", BillingResource.class, DepositResource.class),
          new Tag("Provider", ProviderResource.class, CodeResource.class, StatementResource.class));

  private static final byte[] DOCUMENT = new OpenApi().build();

  private final Schemas schemas = new Schemas();
  private final RecordSchemas records = new RecordSchemas(schemas);

  private record Tag(String name, Class<?>... resources) {}

  private OpenApi() {}

  public static byte[] document() {
    return DOCUMENT.clone();
  }

  private byte[] build() {
    var document = Json.object().put("openapi", "3.1.0");
    document
        .putObject("info")
        .put("title", "Mandala for Kubernetes: bridge API")
        .put("version", "2")
        .put(
            "description",
            "The API for new clients; the older API is at /api/v1. Requests and replies are signed according to BRC-103 and BRC-104, after a handshake at /.well-known/auth. A project's token works instead, as `Authorization: Bearer`. Errors are problem details (RFC 9457). Lists are paginated: pass `nextCursor` as `cursor`. Unknown members and parameters are rejected; replies may gain members.")
        .putObject("license")
        .put("name", "Apache-2.0")
        .put("identifier", "Apache-2.0");
    var paths = document.putObject("paths");
    for (var tag : TAGS) {
      for (var resource : tag.resources()) {
        for (var method : RouteMethod.allOf(resource)) {
          paths
              .withObjectProperty(method.path().replaceAll(":([a-z]+)", "{$1}"))
              .set(method.verb().toLowerCase(Locale.ROOT), operation(method, tag.name()));
        }
      }
    }
    Catalog.endpoints()
        .forEach(one -> paths.putObject(one.path("{id}")).set("post", operation(one)));
    scheme(
            document,
            "brc104",
            "BRC-104: the x-bsv-auth-* headers of a session. Replies carry the same headers.")
        .put("type", "apiKey")
        .put("in", "header")
        .put("name", "x-bsv-auth-signature");
    scheme(
            document,
            "token",
            "From 'mandala token create', or a console session's. Replies are not signed.")
        .put("type", "http")
        .put("scheme", "bearer");
    var named = document.withObject("/components/schemas");
    named.setAll(records.named());
    named.setAll(schemas.resources());
    return Json.bytes(document);
  }

  private static ObjectNode scheme(ObjectNode document, String name, String description) {
    document.withArrayProperty("security").addObject().putArray(name);
    return document
        .withObject("/components/securitySchemes/" + name)
        .put("description", description);
  }

  private ObjectNode operation(RouteMethod method, String tag) {
    var sentences = method.find(Route.Doc.class).orElseThrow().value().split("\\.( |$)", 2);
    var operation =
        Json.object().put("operationId", method.method().getName()).put("summary", sentences[0]);
    if (!sentences[1].isEmpty()) {
      operation.put("description", sentences[1]);
    }
    operation.putArray("tags").add(method.isForProvider() ? "Provider" : tag);
    if (method.route().open()) {
      operation.putArray("security");
    }
    describeParameters(method, operation);
    describeBody(method, operation);
    describeSuccess(method, operation);
    if (method.isForProvider()) {
      problem(operation, "403", "The key is not the provider's.");
    }
    for (var refusal : method.method().getAnnotationsByType(Route.Refuses.class)) {
      problem(operation, Integer.toString(refusal.status()), refusal.when());
    }
    problem(operation, "default", FAILED);
    return operation;
  }

  private void describeParameters(RouteMethod method, ObjectNode operation) {
    var segments = method.path().split("/");
    for (int i = 1; i < segments.length; i++) {
      if (segments[i].startsWith(":")) {
        parameter(operation, "path", segments[i].substring(1), variable(segments[i - 1]))
            .put("required", true)
            .set("schema", variableSchema(segments[i - 1]));
      }
    }
    var query = new ArrayList<Member>();
    if (method.query().isPresent() && method.method().getReturnType() == Page.class) {
      query.addAll(Member.allOf(Page.Query.class));
    }
    method.query().map(Member::allOf).ifPresent(query::addAll);
    for (var member : query) {
      parameter(operation, "query", member.name(), member.description())
          .put("required", member.isRequired())
          .set("schema", records.of(member));
    }
    method
        .find(Route.Header.class)
        .ifPresent(
            header ->
                parameter(operation, "header", header.name(), header.text())
                    .put("required", header.required()));
  }

  /** Describes a path's variable by the segment before it. */
  private static String variable(String collection) {
    return switch (collection) {
      case "projects" -> "The project.";
      case "agents" -> "The agent's name.";
      case "admins" -> "An identity key.";
      case "domains" -> "A host name.";
      case "problems" -> "Last segment of a problem's type.";
      case "uploads", "downloads" -> "From the transfer's URL.";
      default -> "Its ID.";
    };
  }

  private ObjectNode variableSchema(String collection) {
    return switch (collection) {
      case "invitations", "vouchers" -> schemas.of(long.class);
      case "admins" -> schemas.of(String.class).put("pattern", Formats.IDENTITY_KEY);
      case "deployments" -> schemas.of(String.class).put("pattern", DeploymentResource.ID);
      default -> schemas.of(String.class);
    };
  }

  private ObjectNode parameter(
      ObjectNode operation, String place, String name, String description) {
    var parameter = operation.withArrayProperty("parameters").addObject();
    parameter.put("name", name).put("in", place).put("description", description);
    var schema = schemas.of(String.class);
    if (name.equals(IdempotencyKey.NAME)) {
      schema.put("maxLength", IdempotencyKey.MAX_LENGTH);
    }
    return parameter.set("schema", schema);
  }

  private void describeBody(RouteMethod method, ObjectNode operation) {
    method
        .body()
        .ifPresent(
            record -> {
              var body = operation.putObject("requestBody");
              body.put("required", Member.allOf(record).stream().anyMatch(Member::isRequired));
              content(body, JSON).set("schema", records.request(record));
            });
    method
        .find(Route.RawBody.class)
        .ifPresent(
            raw -> {
              var body = operation.putObject("requestBody").put("required", true);
              Stream.of(raw.media()).forEach(media -> content(body, media));
              if (raw.value().isRecord()) {
                content(body, JSON).set("schema", records.request(raw.value()));
              }
            });
  }

  private void describeSuccess(RouteMethod method, ObjectNode operation) {
    var success = method.find(Route.Success.class);
    var response =
        response(
            operation,
            Integer.toString(method.status()),
            success.map(Route.Success::text).orElse(Route.Success.PLAIN));
    var body = method.result() == Reply.class ? success.orElseThrow().body() : method.result();
    content(response, success.map(Route.Success::media).orElse(JSON))
        .set("schema", records.of(body));
  }

  private ObjectNode operation(Endpoint endpoint) {
    var operation =
        Json.object()
            .put("operationId", endpoint.name())
            .put("summary", endpoint.operation().summary())
            .put("x-role", endpoint.operation().role().toString())
            .put("x-effect", Member.word(endpoint.operation().effect()));
    operation.putArray("tags").add(endpoint.method().getDeclaringClass().getSimpleName());
    parameter(operation, "path", "id", variable("projects")).put("required", true);
    if (OperationResource.CREATE_SECRETS.contains(endpoint.name())) {
      parameter(operation, "header", IdempotencyKey.NAME, IdempotencyKey.SAME_SECRET);
    }
    content(operation.putObject("requestBody"), JSON).set("schema", schemas.request(endpoint));
    content(response(operation, "200", Route.Success.PLAIN), JSON)
        .set("schema", schemas.result(endpoint));
    problem(operation, "default", FAILED);
    return operation;
  }

  private void problem(ObjectNode operation, String status, String description) {
    content(response(operation, status, description), Problem.MEDIA_TYPE)
        .set("schema", records.of(Problem.class));
  }

  private static ObjectNode response(ObjectNode operation, String status, String description) {
    return operation
        .withObjectProperty("responses")
        .putObject(status)
        .put("description", description);
  }

  private static ObjectNode content(ObjectNode message, String mediaType) {
    return message.withObjectProperty("content").withObjectProperty(mediaType);
  }
}
