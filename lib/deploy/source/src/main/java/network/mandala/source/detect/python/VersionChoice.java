package network.mandala.source.detect.python;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.source.SourceFiles;

/**
 * Which Python a program runs with.
 *
 * @param notes when it is another one than the files ask for
 */
record VersionChoice(Found<String> version, List<String> notes) {
  private static final Pattern NUMBERS =
      Pattern.compile(
          "(?i)(?:c?python-?|v)?(?<major>\\d{1,6})(?:\\.(?<minor>\\d{1,6}|x|\\*))?(?![\\d]).*");

  private static final Pattern TOOL_VERSIONS = Pattern.compile("(?m)^python[ \\t]+(\\S+)");

  static VersionChoice of(SourceFiles files, PlanRequest request) {
    if (request.version().isPresent()) {
      return exact(request.version().get())
          .orElseThrow(
              () ->
                  PlanRefused.noVersion(
                      "\"%s\" is not a version of Python: {VERSION} is one of %s.",
                      request.version().get().value(),
                      String.join(", ", Language.PYTHON.versions())));
    }
    return Stream.<Supplier<Optional<VersionChoice>>>of(
            () -> firstLine(files, ".python-version").flatMap(VersionChoice::exact),
            () -> firstLine(files, "runtime.txt").flatMap(VersionChoice::exact),
            () -> files.find(".tool-versions", TOOL_VERSIONS).flatMap(VersionChoice::exact),
            () -> mise(files).flatMap(VersionChoice::exact),
            () -> pipfile(files).flatMap(VersionChoice::exact),
            () -> Space.of(files).flatMap(Space::pythonVersion).flatMap(VersionChoice::exact),
            () ->
                OldPins.newestPython(files)
                    .filter(
                        old ->
                            allowed(files)
                                .map(range -> new VersionRange(range.value()).allows(old.value()))
                                .orElse(true))
                    .flatMap(VersionChoice::exact),
            () -> allowed(files).map(VersionChoice::newest))
        .map(Supplier::get)
        .flatMap(Optional::stream)
        .findFirst()
        .orElseGet(
            () ->
                new VersionChoice(
                    new Found<>(Language.PYTHON.usualVersion(), Found.DEFAULT), List.of()));
  }

  private static Optional<Found<String>> firstLine(SourceFiles files, String path) {
    return files
        .text(path)
        .flatMap(
            text ->
                text.lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .findFirst())
        .map(line -> new Found<>(line, path));
  }

  private static Optional<Found<String>> mise(SourceFiles files) {
    return files
        .first("mise.toml", ".mise.toml", ".config/mise.toml", "mise/config.toml")
        .flatMap(
            path -> {
              JsonNode python = Toml.read(files, path).path("tools").path("python");
              JsonNode first = python.isArray() ? python.path(0) : python;
              return text(first.isObject() ? first.path("version") : first, path);
            });
  }

  private static Optional<Found<String>> pipfile(SourceFiles files) {
    JsonNode requires = Toml.read(files, "Pipfile").path("requires");
    return text(requires.path("python_version"), "Pipfile")
        .or(() -> text(requires.path("python_full_version"), "Pipfile"));
  }

  private static Optional<Found<String>> text(JsonNode value, String from) {
    String text = value.asText("").strip();
    return text.isEmpty() ? Optional.empty() : Optional.of(new Found<>(text, from));
  }

  private static Optional<Found<String>> allowed(SourceFiles files) {
    JsonNode project = Toml.read(files, "pyproject.toml");
    return text(project.at("/project/requires-python"), "pyproject.toml")
        .or(() -> text(project.at("/tool/poetry/dependencies/python"), "pyproject.toml"));
  }

  private static VersionChoice newest(Found<String> wanted) {
    var range = new VersionRange(wanted.value());
    String usual = Language.PYTHON.usualVersion();
    if (range.allows(usual)) {
      return new VersionChoice(new Found<>(usual, wanted.from()), List.of());
    }
    var versions = Language.PYTHON.versions();
    // Packages get their builds for the latest version late, so it is the last choice.
    return Stream.concat(versions.reversed().stream().skip(1), Stream.of(versions.getLast()))
        .filter(range::allows)
        .findFirst()
        .map(version -> new VersionChoice(new Found<>(version, wanted.from()), List.of()))
        .orElseGet(() -> instead(wanted, versions.getFirst()));
  }

  /** Empty: it names no version, such as {@code latest} or the name of an environment. */
  private static Optional<VersionChoice> exact(Found<String> wanted) {
    Matcher found = NUMBERS.matcher(wanted.value().strip());
    if (!found.matches()) {
      return Optional.empty();
    }
    int major = Integer.parseInt(found.group("major"));
    String minor = found.group("minor");
    if (major == 3 && (minor == null || !Character.isDigit(minor.charAt(0)))) {
      return Optional.of(
          new VersionChoice(new Found<>(Language.PYTHON.usualVersion(), wanted.from()), List.of()));
    }
    if (major != 3) {
      throw PlanRefused.noVersion(
          "%s asks for Python %s. There are %s: name one of them with {VERSION}.",
          wanted.from(),
          wanted.value().replaceFirst("^python-", ""),
          String.join(", ", Language.PYTHON.versions()));
    }
    String version = "3." + minor;
    List<String> versions = Language.PYTHON.versions();
    if (versions.contains(version)) {
      return Optional.of(new VersionChoice(new Found<>(version, wanted.from()), List.of()));
    }
    int oldest = Integer.parseInt(versions.getFirst().substring(2));
    return Optional.of(
        instead(
            wanted, Integer.parseInt(minor) < oldest ? versions.getFirst() : versions.getLast()));
  }

  private static VersionChoice instead(Found<String> wanted, String version) {
    return new VersionChoice(
        new Found<>(version, wanted.from()),
        List.of(
            "There is no image of Python %s, which %s asks for: %s is used."
                .formatted(wanted.value(), wanted.from(), version)));
  }
}
