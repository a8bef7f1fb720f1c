package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import network.mandala.bridge.v2.OpenApi;
import org.junit.jupiter.api.Test;

/** The reference page is made of the OpenAPI document; {@code -Ddocs.write} rewrites it. */
class ApiPageTest {
  private static final Path PAGE = Path.of("../..", "docs", "reference", "api.md");
  private static final Path DOCUMENT = PAGE.resolveSibling("openapi.json");

  @Test
  void thePageSaysWhatTheDocumentSays() throws IOException {
    var page = page(new ObjectMapper().readTree(OpenApi.document()));

    if (System.getProperty("docs.write") != null) {
      Files.writeString(PAGE, page);
    }

    assertThat(PAGE).hasContent(page);
  }

  /** The console's types are generated from it. */
  @Test
  void thePublishedDocumentIsTheServedOne() throws IOException {
    var document = new ObjectMapper().readTree(OpenApi.document());
    var text = lines(document, "") + "\n";

    if (System.getProperty("docs.write") != null) {
      Files.writeString(DOCUMENT, text);
    }

    assertThat(DOCUMENT).as("-Ddocs.write renews it").hasContent(text);
  }

  /** JSON with one line for each path and each schema. */
  private static String lines(JsonNode json, String pointer) {
    if (!pointer.matches("|/paths|/components|/components/schemas")) {
      return json.toString();
    }
    return json.propertyStream()
        .map(
            member ->
                "\"%s\":%s"
                    .formatted(
                        member.getKey(), lines(member.getValue(), pointer + "/" + member.getKey())))
        .collect(Collectors.joining(",\n", "{\n", "\n}"));
  }

  private static String page(JsonNode document) {
    var page =
        new StringBuilder(
            """
    <!-- Generated from openapi.json: mvn -pl services/bridge test -Dtest=ApiPageTest -Ddocs.write -->
    # HTTP API

    %s

    `/v2/openapi.json` has the full schema.

    ## Routes

    """
                .formatted(document.at("/info/description").textValue()));
    var catalog =
        new StringBuilder(
            "\n## Operations\n\n`POST /v2/projects/{id}/operations/NAME` takes a JSON object of the members, and answers 200 with `{\"result\": …}`. Lists come whole. `?` marks optional members.\n\n| Name | Members | Least role | What it does |\n|---|---|---|---|\n");
    var described = new HashSet<JsonNode>();
    for (var path : document.get("paths").properties()) {
      for (var operation : path.getValue().properties()) {
        if (operation.getValue().has("x-role")) {
          catalog.append(row(operation.getValue()));
          continue;
        }
        page.append(
            "- `%s %s`".formatted(operation.getKey().toUpperCase(Locale.ROOT), path.getKey()));
        operation(page, operation.getValue(), described);
      }
    }
    page.append(catalog);
    page.append(
        "\n## Objects\n\nMembers are strings unless noted; `?` marks optional ones. Each `…Page` has `items` and `nextCursor`.\n\n");
    for (var schema : document.at("/components/schemas").properties()) {
      var members = schema.getValue().path("properties");
      if (!members.isEmpty() && !members.has("nextCursor")) {
        schema(page, schema.getKey(), schema.getValue());
      }
    }
    return page.toString();
  }

  /** A parameter is explained where it first occurs. */
  private static void operation(StringBuilder page, JsonNode it, Set<JsonNode> described) {
    page.append(it.has("security") ? " (unsigned): " : ": ")
        .append(it.get("summary").textValue())
        .append('.');
    page.append(it.has("description") ? " " + it.get("description").textValue() : "");
    var body = it.at("/requestBody/content/application~1json/schema/$ref");
    page.append(body.isMissingNode() ? "" : " Body: " + name(body) + ".");
    for (var response : it.get("responses").properties()) {
      if (response.getKey().startsWith("2")) {
        var type = response.getValue().findPath("$ref");
        page.append(
            " %s: %s"
                .formatted(
                    response.getKey(),
                    type.isMissingNode()
                        ? response.getValue().get("description").textValue()
                        : name(type) + "."));
        page.append(
            response.getValue().get("content").has("text/event-stream")
                ? " Sent as `text/event-stream`."
                : "");
      }
    }
    page.append('\n');
    for (var parameter : it.path("parameters")) {
      var place = parameter.get("in").textValue();
      if (!place.equals("path")) {
        page.append("  - `%s`".formatted(parameter.get("name").textValue()));
        page.append(
            described.add(parameter)
                ? " (%s): %s\n".formatted(place, parameter.get("description").textValue())
                : "\n");
      }
    }
  }

  private static void schema(StringBuilder page, String name, JsonNode schema) {
    page.append("- **%s**\n".formatted(name));
    for (var member : schema.get("properties").properties()) {
      boolean always = schema.path("required").toString().contains('"' + member.getKey() + '"');
      var type = member.getValue().path("contentEncoding").asText(type(member.getValue()));
      page.append("  - `").append(member.getKey()).append(always ? "`" : "`?");
      page.append(type.equals("string") ? "" : " (" + type + ")");
      var text = member.getValue().path("description").asText();
      page.append(text.isEmpty() ? "" : ": " + text).append('\n');
    }
  }

  private static String type(JsonNode schema) {
    if (schema.has("$ref")) {
      return name(schema.get("$ref"));
    }
    if (schema.has("enum")) {
      var words = new StringBuilder();
      schema
          .get("enum")
          .forEach(word -> words.append(words.isEmpty() ? "" : ", ").append(word.textValue()));
      return words.toString();
    }
    return schema.path("type").asText().equals("array")
        ? "list of " + type(schema.get("items"))
        : schema.path("type").asText();
  }

  private static String name(JsonNode reference) {
    var text = reference.textValue();
    return text.substring(text.lastIndexOf('/') + 1);
  }

  private static String row(JsonNode operation) {
    var request = operation.at("/requestBody/content/application~1json/schema");
    var members =
        request
            .get("properties")
            .propertyStream()
            .map(
                member ->
                    "`"
                        + member.getKey()
                        + (request.path("required").toString().contains('"' + member.getKey() + '"')
                            ? "`"
                            : "`?"));
    return "| `%s` | %s | %s | %s |\n"
        .formatted(
            operation.get("operationId").asText(),
            String.join(", ", members.toList()),
            operation.get("x-role").asText(),
            operation.get("summary").asText());
  }
}
