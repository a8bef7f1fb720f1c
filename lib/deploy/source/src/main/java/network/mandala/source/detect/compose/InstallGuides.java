package network.mandala.source.detect.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.source.YamlTree;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.ProjectNames;
import network.mandala.source.detect.Source;

/**
 * Finds the docker run commands and Compose blocks with which a source's documents run its image.
 */
public final class InstallGuides {
  private static final int MOST_DOCUMENTS = 20;
  private static final int MOST_OF_A_DOCUMENT = 20;
  private static final int MOST_CHARACTERS = 16_384;
  private static final int MOST_TRIED = 4;
  private static final Pattern ABOUT_INSTALLING =
      Pattern.compile(
          "(?i)install|docker|deploy|self.?host|quick.?start|get(ting)?.?started|setup");
  private static final Pattern ASIDE =
      Pattern.compile(
          "(?i)(^|[/._-])(dev|develop\\w*|contribut\\w*|tests?|examples?|blog|proposals?|plans?|upgrad\\w*|migrat\\w*|versioned|archive|i18n|vendor|skills)([/._-]|$)|(^|/)\\.");
  private static final Pattern RUN =
      Pattern.compile(
          "[ \\t$%>`]*+(?:sudo )?(?:docker|podman) (?:container )?(?:run|create)\\s(.*?)`?");
  private static final Pattern BUILD =
      Pattern.compile("docker (?:buildx )?build( [^\\n&;`]{1,500}+)");
  private static final Pattern TAG = Pattern.compile(" (?:-t|--tag)[ =](\\S++)");
  private static final Pattern HUB_LINK =
      Pattern.compile(
          "(?:hub\\.docker\\.com/r/|shields\\.io/docker/pulls/|docker pull )((?:ghcr\\.io/)?[a-z0-9_-]{1,80}/[a-z0-9_-]{1,80}(?::[\\w.-]{1,80})?)");

  private InstallGuides() {}

  /**
   * Returns each as a Compose file. Those that keep data come first, and then those of the README.
   */
  public static List<Found<ObjectNode>> find(Source source) {
    return find(source, documents(source));
  }

  public static List<Found<ObjectNode>> find(Source source, List<String> documents) {
    var names = ProjectNames.withoutOwners(source);
    return documents.stream()
        .flatMap(path -> in(source, names, path))
        .sorted(Comparator.comparing(file -> file.value().path("volumes").isEmpty()))
        .limit(MOST_TRIED)
        .toList();
  }

  public static boolean isDocument(String path) {
    return path.endsWith(".md") || path.endsWith(".mdx") || path.endsWith(".rst");
  }

  /** Returns the program's image, if the README links to it in a registry. */
  public static Optional<Found<String>> linkedImage(Source source) {
    return HUB_LINK
        .matcher(ProjectNames.readme(source))
        .results()
        .map(link -> link.group(1))
        .filter(ProjectNames.withoutOwners(source)::isProgram)
        .findFirst()
        .map(image -> Found.guessed(image, "the README"));
  }

  /** Returns the README and the pages about installing. */
  public static List<String> documents(Source source) {
    return source.ownFiles().paths().stream()
        .filter(InstallGuides::isDocument)
        .filter(
            path ->
                isReadme(path)
                    || (ABOUT_INSTALLING.matcher(path).find() && !ASIDE.matcher(path).find()))
        .sorted(
            Comparator.comparing((String path) -> !isReadme(path))
                .thenComparing(path -> !path.contains("install"))
                .thenComparingInt(String::length))
        .map(path -> source.resolve(path))
        .filter(path -> !source.files().isLeftOut(path))
        .limit(MOST_DOCUMENTS)
        .toList();
  }

  private static boolean isReadme(String path) {
    return path.matches("(?i)(\\.github/)?readme\\.\\w+");
  }

  private static Stream<Found<ObjectNode>> in(Source source, ProjectNames names, String path) {
    var text = source.text(path).replaceAll("\\\\[ \\t]*+(#[^\\n]{0,200}+)?\\n", " ");
    var built =
        BUILD
            .matcher(text)
            .results()
            .limit(MOST_OF_A_DOCUMENT)
            .map(build -> build.group(1) + " ")
            .filter(line -> line.contains(" . "))
            .flatMap(line -> TAG.matcher(line).results())
            .map(tag -> Engine.imageName(tag.group(1)))
            .collect(Collectors.toSet());
    Predicate<JsonNode> isOwn =
        service ->
            service.has("build")
                || names.isProgram(service.path("image").asText())
                || (isReadme(path)
                    && built.contains(Engine.imageName(service.path("image").asText())));
    return Stream.concat(
            blocks(text).stream().flatMap(block -> parse(source, path, block).stream()),
            commands(text))
        .filter(
            file -> file.path("services").valueStream().anyMatch(isOwn.and(InstallGuides::serves)))
        .filter(InstallGuides::isWhole)
        .map(file -> Found.read(new GuidePlaceholders(source, names, file).fill(), path));
  }

  private static Stream<ObjectNode> commands(String text) {
    return text.lines()
        .filter(line -> line.length() <= MOST_CHARACTERS)
        .map(RUN::matcher)
        .filter(Matcher::matches)
        .limit(MOST_OF_A_DOCUMENT)
        .flatMap(line -> DockerRun.service(line.group(1)).stream())
        .map(
            service ->
                Json.object().<ObjectNode>set("services", Json.object().set("app", service)));
  }

  private static List<String> blocks(String text) {
    return Stream.of(text.split("(?m)^[ \\t]*+(```|~~~).*+\\n?"))
        .filter(block -> block.length() <= MOST_CHARACTERS && block.contains("services:"))
        .limit(MOST_OF_A_DOCUMENT)
        .map(
            block ->
                block
                    .stripTrailing()
                    .stripIndent()
                    .lines()
                    .filter(
                        line ->
                            !(line.contains(".sock:")
                                && line.toLowerCase(Locale.ROOT).contains("optional")))
                    .collect(Collectors.joining("\n")))
        .toList();
  }

  private static Optional<ObjectNode> parse(Source source, String path, String block) {
    try {
      return YamlTree.read(new ReplacedText(source.files(), path, block), path)
              instanceof ObjectNode file
          ? Optional.of(file)
          : Optional.empty();
    } catch (PlanRefused _) {
      return Optional.empty();
    }
  }

  /**
   * Documents also show single commands of the program, how to work on its code, and other people's
   * images of it.
   */
  private static boolean serves(JsonNode service) {
    return (service.has("ports") || service.path("network_mode").asText().equals("host"))
        && !service.path("image").asText().matches(".*[:-](dev|development|test)|.*linuxserver/.*")
        && !service
            .path("command")
            .toString()
            .matches(".*(<value>|\\.\\.\\.|\\bdev\\b|\\[\"(/bin/)?(ba)?sh\"]).*")
        && service
            .path("volumes")
            .valueStream()
            .noneMatch(volume -> volume.asText().matches("\\./?:(?!.*(data|config)).*"));
  }

  /** An excerpt lacks images, or services that it depends on. */
  private static boolean isWhole(JsonNode file) {
    var services = file.path("services");
    return services.isObject()
        && services
            .valueStream()
            .allMatch(
                service ->
                    (service.has("image") || service.has("build"))
                        && service
                            .path("depends_on")
                            .valueStream()
                            .filter(JsonNode::isTextual)
                            .allMatch(name -> services.has(name.asText())));
  }
}
