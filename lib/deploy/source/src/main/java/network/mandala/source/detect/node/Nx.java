package network.mandala.source.detect.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mandala.http.Json;

/** Nx, where programs share one package.json and each has a project.json. */
final class Nx {
  private static final String FILE = "/project.json";

  private record Application(String folder, JsonNode settings) {
    String name() {
      return settings.path("name").asText(folder.substring(folder.lastIndexOf('/') + 1));
    }

    JsonNode build() {
      return settings.path("targets").path("build");
    }

    String output() {
      return SourceText.normalize(
          build().path("options").path("outputPath").asText("dist/" + folder));
    }

    Production production() {
      String from = folder + FILE;
      String command = "nx build " + name();
      String executor = build().path("executor").asText();
      if (executor.contains("next")) {
        return Production.server("next start " + output(), from, command)
            .with("HOSTNAME", "0.0.0.0");
      }
      if (executor.matches(".*/(vite|react|web|angular|build-angular|angular-rspack):.*")) {
        boolean apart = executor.endsWith(":application");
        return Production.pages(apart ? output() + "/browser" : output(), true, from, command);
      }
      return Production.server("node " + output() + "/main.js", from, command);
    }
  }

  private Nx() {}

  static Optional<Production> of(Project project) {
    if (!project.json().dependsOn("nx", "@nrwl/workspace")) {
      return Optional.empty();
    }
    var applications =
        project.files().paths().stream()
            .filter(path -> path.endsWith(FILE) && !path.contains("-e2e/"))
            .map(path -> path.substring(0, path.length() - FILE.length()))
            .filter(folder -> !project.workspace().folders().contains(folder))
            .flatMap(folder -> read(project, folder).stream())
            .filter(one -> one.settings().path("projectType").asText().equals("application"))
            .filter(one -> one.build().isObject())
            .toList();
    return applications.size() < 2
        ? applications.stream().findFirst().map(Application::production)
        : Optional.of(Production.unusable(several(applications)));
  }

  private static String several(List<Application> applications) {
    var first = applications.getFirst().production();
    String start = first.command().map(command -> command.value()).orElse("npx serve");
    return "There are several programs in this workspace of Nx: %s. Say how one is built with {BUILD}, such as \"%s\", and how it starts with {COMMAND}, such as \"%s\"."
        .formatted(
            applications.stream().map(Application::name).collect(Collectors.joining(", ")),
            first.build(),
            start);
  }

  private static Optional<Application> read(Project project, String folder) {
    try {
      var settings = Json.PLAIN.readTree(project.files().text(folder + FILE).orElse("{}"));
      return Optional.of(new Application(folder, settings));
    } catch (JsonProcessingException unreadable) {
      return Optional.empty();
    }
  }
}
