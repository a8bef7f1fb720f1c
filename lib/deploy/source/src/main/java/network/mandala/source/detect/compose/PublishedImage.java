package network.mandala.source.detect.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.plan.Notice;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.ComposeSearch;
import network.mandala.source.detect.CopiedSource;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.KnownImages;
import network.mandala.source.detect.ProjectNames;
import network.mandala.source.detect.build.Dockerfile;
import network.mandala.source.detect.build.DockerfilePlan;
import network.mandala.source.detect.compose.model.ComposePaths;

/** Finds the services whose ready-made image is this very source, which is built in its place. */
public record PublishedImage(ComposeProject project, List<String> programs) {

  List<String> services() {
    return project.takesGuesses() ? guessed() : new EarlierRules(project).ownImages(readyMade());
  }

  private List<String> readyMade() {
    return programs.stream().filter(name -> !project.isBuilt(name)).toList();
  }

  /** Those with the name of the source's package, or else the only one that can be it. */
  List<String> guessed() {
    var input = project.input();
    if (dockerfile().isEmpty() && !input.hasProgram()) {
      return List.of();
    }
    var names = ProjectNames.of(input);
    var readyMade = readyMade();
    var named =
        readyMade.stream()
            .filter(name -> names.has(Engine.imageName(project.image(name))))
            .toList();
    if (!named.isEmpty() || readyMade.size() < programs.size()) {
      return named;
    }
    var published =
        readyMade.stream()
            .filter(
                name -> project.service(name).has("ports") || project.service(name).has("expose"))
            .filter(
                name ->
                    !KnownImages.isBacking(project.image(name))
                        && !KnownImages.isBase(project.image(name)))
            .filter(this::fitsDockerfile)
            .map(project::image)
            .distinct()
            .toList();
    return readyMade.stream()
        .filter(name -> published.equals(List.of(project.image(name))))
        .toList();
  }

  /** Its key {@code build}. */
  ObjectNode build(String name) {
    var folder = project.input().folder();
    var dockerfile = dockerfile();
    project.note(
        "The service %s is built from this source%s, in place of the image %s.",
        name,
        dockerfile
            .filter(_ -> project.input().stated().request().allowsDockerfile())
            .map(" with %s"::formatted)
            .orElse(""),
        project.image(name));
    if (dockerfile
        .filter(path -> path.equals(SourcePaths.resolve(folder, "Dockerfile")))
        .isEmpty()) {
      warnOfOtherPaths(name, dockerfile.flatMap(project.files()::text).orElse("WORKDIR /app"));
    }
    dockerfile
        .filter(path -> CopiedSource.read(project.files(), path).paths().isEmpty())
        .ifPresent(
            path ->
                project.warn(
                    "%s copies nothing of this source, so changes to it do not reach %s."
                        .formatted(path, name),
                    "Name another one with {DOCKERFILE}." + alternative()));
    var context =
        dockerfile.map(path -> ComposeSearch.contextOf(project.input(), path)).orElse(folder);
    return Json.object()
        .put("context", context)
        .put(
            "dockerfile",
            dockerfile
                .map(path -> path.substring(context.isEmpty() ? 0 : context.length() + 1))
                .orElse("Dockerfile"));
  }

  /** The file's paths are those of the published image, which may be built in another way. */
  private void warnOfOtherPaths(String name, String dockerfile) {
    var service = project.service(name);
    var known = dockerfile + service.path("environment") + ComposeProject.commandText(service);
    var alternative = service.path("volumes").isEmpty() ? "" : alternative();
    for (var volume : service.path("volumes")) {
      var target = volume.path("target").asText();
      var parent = target.replaceFirst("/[^/]*$", "");
      if (!known.contains(target)
          && (parent.isEmpty() || !known.contains(parent))
          && !target.matches("/app/.*|/etc/(localtime|timezone)")) {
        project.warn(
            "%s has a mount at %s, which its build here does not mention, so its paths and its command may be for another image."
                .formatted(name, target),
            "If the program keeps its data elsewhere, name that folder with {VOLUME}, or the image's Dockerfile with {DOCKERFILE}."
                + alternative);
      }
    }
  }

  private Optional<String> dockerfile() {
    var input = project.input();
    return Optional.ofNullable(input.stated().dockerfile())
        .flatMap(input::find)
        .or(
            () ->
                project
                    .files()
                    .first(SourcePaths.resolve(project.path(), "../Dockerfile"))
                    .filter(path -> input.hasThirdRules() && !startsNothing(path)))
        .or(() -> input.find("Dockerfile"))
        .or(
            () ->
                ComposeSearch.dockerfiles(input, ComposePaths.folderOf(project.path())).stream()
                    .filter(path -> project.takesGuesses() && !startsNothing(path))
                    .findFirst());
  }

  /** Its image is a tool for a build, or its last stage comes after the one that serves. */
  private boolean startsNothing(String path) {
    var text = project.files().text(path).orElse("");
    var image = Dockerfile.parse(text, "");

    return image.start().isEmpty()
        && image.ports().isEmpty()
        && !KnownImages.isWebServer(image.base())
        && project.input().hasProgram()
        && (path.matches("(?i)(.*[/.-])?builder[.-].*|.*[.-]builder")
            || DockerfilePlan.command(text).isPresent());
  }

  /** Ends a remedy. Empty if the source has no other Dockerfile. */
  private String alternative() {
    var chosen = dockerfile().orElse("");
    return ComposeSearch.dockerfiles(project.input(), ComposePaths.folderOf(project.path()))
        .stream()
        .filter(path -> !path.equals(chosen) && !startsNothing(path))
        .findFirst()
        .map(" There is also %s."::formatted)
        .orElse("");
  }

  private boolean fitsDockerfile(String name) {
    var text = dockerfile().flatMap(project.files()::text);
    var exposed =
        Dockerfile.parse(text.orElse(""), "").ports().stream().map(String::valueOf).toList();
    var service = project.service(name);
    return text.isPresent()
        && (exposed.isEmpty()
            || Stream.concat(
                    service.path("ports").findValuesAsText("target").stream(),
                    ComposeProject.words(service, "expose").stream())
                .anyMatch(exposed::contains));
  }

  /**
   * Whether the file runs published images of this project, none of which is known to be built
   * here.
   */
  boolean hasParts() {
    var input = project.input();
    if (!input.hasThirdRules() || !project.takesGuesses()) {
      return false;
    }
    var names = ProjectNames.of(input);
    var parts =
        readyMade().stream()
            .map(project::image)
            .filter(KnownImages::isInRegistry)
            .filter(names::isPart)
            .distinct()
            .toList();
    // A single part beside a program is more likely what that program calls.
    return parts.size() > 1
        || parts.stream().anyMatch(part -> names.isProgram(part) || !input.hasProgram());
  }

  public static boolean isAboutBuildOf(String service, Notice notice) {
    return notice.text().startsWith("The service %s is built from".formatted(service))
        || notice.text().startsWith(service + " has a mount at");
  }
}
