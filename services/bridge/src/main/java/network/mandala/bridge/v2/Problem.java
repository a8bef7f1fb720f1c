package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import network.mandala.http.Json;
import network.mandala.runtime.http.JsonBody;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.schema.Omittable;

/** Problem details (RFC 9457). */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Problem(
    @JsonPropertyDescription("Problem type, as a relative URL.") String type,
    @JsonPropertyDescription("Summary of the type.") String title,
    int status,
    @JsonPropertyDescription("What went wrong and what to do.") String detail,
    @Omittable("All validation errors.") List<InvalidInput> errors,
    @Omittable("Error code of /api/v1, if any.") String code,
    @Omittable("Identifies the error in the bridge's log.") String reference,
    @Omittable("What to do first.") String instructions) {
  static final String MEDIA_TYPE = "application/problem+json";

  private static final int FIRST_ERROR = 400;

  /** One wrong member or parameter. */
  public record InvalidInput(
      @JsonPropertyDescription("JSON pointer into the body, or name of a parameter.") String at,
      @JsonPropertyDescription("Why it is invalid.") String detail) {}

  static Refusal of(ProblemType type, String detail) {
    return refusal(type, detail, null);
  }

  static Refusal invalid(String detail) {
    return of(ProblemType.INVALID_REQUEST, detail);
  }

  static Refusal forbidden(String detail) {
    return of(ProblemType.FORBIDDEN, detail);
  }

  static Refusal conflict(String detail) {
    return of(ProblemType.CONFLICT, detail);
  }

  static Refusal notFound(String detail) {
    return of(ProblemType.NOT_FOUND, detail);
  }

  static Refusal noProject(String id) {
    return notFound("There is no project " + shortened(id));
  }

  /**
   * Several things at once.
   *
   * @param errors by JSON pointer into the body, or by name of the parameter
   */
  static Refusal of(ProblemType type, String detail, Map<String, String> errors) {
    var list =
        errors.entrySet().stream().map(one -> new InvalidInput(one.getKey(), one.getValue()));
    return refusal(type, detail, list.toList());
  }

  /**
   * Converts an error reply to problem details. Keeps its text, which published clients match on.
   */
  public static Reply form(Reply reply) {
    if (reply.status() < FIRST_ERROR || isProblem(reply)) {
      return reply;
    }
    var type = ProblemType.of(reply.status());
    var said = JsonBody.parseObject(reply.body());
    var body =
        new Problem(
            type.uri(),
            type.title(),
            reply.status(),
            detail(said, type),
            null,
            said.path("code").textValue(),
            said.path("reference").textValue(),
            said.path("instructions").textValue());
    return new Reply(reply.status(), reply.headers(), Json.bytes(body))
        .with("content-type", MEDIA_TYPE);
  }

  /** Truncates input that is echoed in errors. */
  static String shortened(String text) {
    var shown = text.codePoints().limit(60).filter(c -> !Character.isISOControl(c)).toArray();
    return new String(shown, 0, shown.length);
  }

  private static boolean isProblem(Reply reply) {
    return MEDIA_TYPE.equals(reply.headers().get("content-type"));
  }

  private static String detail(ObjectNode said, ProblemType type) {
    for (var name : new String[] {"error", "description", "message"}) {
      JsonNode words = said.path(name);
      if (words.isTextual() && !words.textValue().equals("error")) {
        return words.textValue();
      }
    }
    return type.title();
  }

  private static Refusal refusal(ProblemType type, String detail, List<InvalidInput> errors) {
    var body =
        new Problem(type.uri(), type.title(), type.status(), detail, errors, null, null, null);
    return new Refusal(
        new Reply(type.status(), Map.of("content-type", MEDIA_TYPE), Json.bytes(body)));
  }
}
