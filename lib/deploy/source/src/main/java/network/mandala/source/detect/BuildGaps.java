package network.mandala.source.detect;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.build.ContextUse;

/** Finds what a build needs and a checkout lacks, because the authors' pipeline makes it first. */
public final class BuildGaps {
  private static final int MOST_NAMED = 5;
  private static final int MOST_CHECKED = 200;
  private static final Pattern COPIED = Pattern.compile("([\\w./@+-]{1,200}+)([$*].*)?");

  /** The planner sees none of these, although a build may. */
  private static final Pattern UNSEEN =
      Pattern.compile("(^|/)(\\.env[^/]*|\\.git|node_modules|\\.venv)(/|$)");

  private static final Pattern EMBED =
      Pattern.compile("(?m)^//go:embed (?:all:)?([\\w./-]{1,200}?)(?:/\\*\\S{0,20})?(?=\\s|$)");
  private static final Pattern MAKES_FILES =
      Pattern.compile("(?m)^[^#\\n]{0,200}\\b(npm|pnpm|yarn|bun|make|task|mage|generate)\\b");
  private static final Pattern FROM = Pattern.compile("(?im)^FROM (?:--\\S++ )?(\\S{1,300})");
  private static final Pattern ARGUMENT = Pattern.compile("\\$(?:\\{(\\w++)}|(\\w++))");

  private BuildGaps() {}

  /** Returns a clause that says why the Dockerfile cannot be built from the pushed files. */
  public static Optional<String> ofDockerfile(
      Source source, GivenVariables given, ServiceFacts service, String path) {
    var text = source.text(path);
    var absent =
        ContextUse.of(text, service.target().value()).copied().stream()
            .distinct()
            .limit(MOST_CHECKED)
            .filter(copied -> isAbsent(source, service, copied))
            .map(copied -> SourcePaths.resolve("", copied))
            .limit(MOST_NAMED)
            .collect(Collectors.joining(", "));
    if (!absent.isEmpty()) {
      return Optional.of("%s copies %s, which the pushed source lacks".formatted(path, absent));
    }
    return unsetArgument(given, service, text)
        .map(name -> "%s needs the build argument %s".formatted(path, name))
        .or(
            () ->
                text.contains("go build") && !MAKES_FILES.matcher(text).find()
                    ? embedded(source, service).findFirst()
                    : Optional.empty());
  }

  private static boolean isAbsent(Source source, ServiceFacts service, String copied) {
    var parts =
        COPIED.matcher(copied.replaceFirst("^(\\./)?\\$\\{?TARGET(PLATFORM|OS)}?", "linux"));
    if (!parts.matches()) {
      return false;
    }
    // Of a path with a pattern or a variable, only the folder before it is certain.
    var path =
        SourcePaths.resolve(
            "",
            parts.group(2) == null ? parts.group(1) : parts.group(1).replaceFirst("[^/]*$", ""));
    return !path.isEmpty()
        && !UNSEEN.matcher(path).find()
        && pushed(source, service, path).findAny().isEmpty();
  }

  /** No image has capitals in its name, so a default of only capitals asks for a value. */
  private static Optional<String> unsetArgument(
      GivenVariables given, ServiceFacts service, String text) {
    return FROM.matcher(text)
        .results()
        .flatMap(
            from ->
                ARGUMENT
                    .matcher(from.group(1))
                    .results()
                    .filter(
                        use ->
                            use.group().equals(from.group(1))
                                || from.group(1).startsWith(":", use.start() - 1)))
        .map(use -> use.group(use.group(1) == null ? 2 : 1))
        .distinct()
        .limit(MOST_NAMED)
        .filter(
            name ->
                !name.matches("(TARGET|BUILD)[A-Z]+")
                    && service.variable(name).isEmpty()
                    && !given.gives(name))
        .filter(name -> !Pattern.compile("\\s" + name + "=(?![A-Z_]*+\\n)").matcher(text).find())
        .findFirst();
  }

  /** Returns a clause for each folder that Go embeds, and that is absent or holds only a stub. */
  public static Stream<String> embedded(Source source, ServiceFacts service) {
    return ProgramText.of(source, service)
        .find(EMBED, "//go:embed")
        .filter(found -> found.from().endsWith(".go"))
        .limit(MOST_CHECKED)
        .map(found -> found.with(SourcePaths.resolve(found.from(), "../" + found.value().group(1))))
        .filter(
            path ->
                !path.value().isEmpty()
                    && pushed(source, service, path.value())
                        .allMatch(
                            file ->
                                path.value().endsWith("dist")
                                    && file.matches(".*dist/(index\\.html|\\.\\w+)")))
        .limit(MOST_NAMED)
        .map(
            path ->
                "%s embeds %s, which the pushed source lacks".formatted(path.from(), path.value()));
  }

  /** Returns the files that the push takes at or below this path of the service's folder. */
  public static Stream<String> pushed(Source source, ServiceFacts service, String path) {
    var files = source.files();
    var whole = SourcePaths.resolve(service.directory().value(), path);
    return (files.has(whole)
            ? Stream.of(whole)
            : files.paths().tailSet(whole + "/").stream()
                .takeWhile(file -> file.startsWith(whole + "/")))
        .filter(file -> !files.isLeftOut(file));
  }
}
