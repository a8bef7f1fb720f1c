package network.mandala.source.detect.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.Map;
import java.util.Optional;

/** Angular, whose angular.json says where the pages go. */
final class Angular {
  private static final String FILE = "angular.json";
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

  private Angular() {}

  static Optional<Production> of(Project project) {
    if (!project.json().dependsOn("@angular/core")) {
      return Optional.empty();
    }
    return project.files().text(FILE).flatMap(Angular::read);
  }

  private static Optional<Production> read(String text) {
    try {
      JsonNode root = JSON.readTree(text);
      String usual = root.path("defaultProject").asText();
      return root.path("projects").properties().stream()
          .filter(
              one -> one.getValue().path("projectType").asText("application").equals("application"))
          .filter(one -> usual.isEmpty() || one.getKey().equals(usual))
          .findFirst()
          .map(Angular::production);
    } catch (JsonProcessingException unreadable) {
      return Optional.empty();
    }
  }

  private static Production production(Map.Entry<String, JsonNode> project) {
    JsonNode targets = project.getValue().path("architect");
    JsonNode build =
        (targets.isMissingNode() ? project.getValue().path("targets") : targets).path("build");
    JsonNode options = build.path("options");
    JsonNode output = options.path("outputPath");
    String folder = output.path("base").asText(output.asText("dist/" + project.getKey()));
    folder = SourceText.normalize(folder.isEmpty() ? "dist/" + project.getKey() : folder);
    boolean apart = build.path("builder").asText().endsWith(":application");
    boolean server =
        (options.path("ssr").isObject() || options.path("ssr").asBoolean())
            && !options.path("outputMode").asText().equals("static");
    return apart && server
        ? Production.server("node " + folder + "/server/server.mjs", FILE, "ng build")
        : Production.pages(
            apart ? folder + "/" + output.path("browser").asText("browser") : folder,
            true,
            FILE,
            "ng build");
  }
}
