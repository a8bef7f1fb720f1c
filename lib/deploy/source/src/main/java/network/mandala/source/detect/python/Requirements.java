package network.mandala.source.detect.python;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.text.ShellWords;

/** A list of packages for pip. */
record Requirements(String path, String text, SourceFiles files) {
  private static final List<String> PATHS =
      List.of(
          "requirements.txt",
          "requirements/production.txt",
          "requirements/prod.txt",
          "requirements/requirements.txt",
          "requirements/base.txt");

  private static final Pattern SOMETHING = Pattern.compile("(?m)^\\s*[^#\\s]");

  private static final Pattern NAME = Pattern.compile("(?m)^[ \\t]*(\\w[\\w.-]*)");
  private static final Pattern INCLUDE = Pattern.compile("(?m)^[ \\t]*(-r|--requirement)");

  private static final Pattern FOLDER =
      Pattern.compile(
          "(?m)^[ \\t]*(?:-e|--editable)[ =\\t]*(\\S+).*$|^[ \\t]*(\\.(?:/\\S*|\\[\\S*)?)[ \\t]*$");

  /** The first that names anything. */
  static Optional<Requirements> find(SourceFiles files) {
    return PATHS.stream()
        .flatMap(path -> files.text(path).map(text -> new Requirements(path, text, files)).stream())
        .filter(found -> SOMETHING.matcher(found.text()).find())
        .findFirst();
  }

  Installation installation() {
    var folders =
        FOLDER
            .matcher(text)
            .results()
            .map(line -> line.group(1) == null ? line.group(2) : line.group(1))
            .toList();
    boolean namesItself = folders.stream().anyMatch(folder -> folder.matches("\\.(/?|\\[.*)"));
    var steps = new ArrayList<Step>();
    if (text.contains("--hash=") && !folders.isEmpty()) {
      // pip takes no folder where it has to compare checksums.
      steps.add(
          Step.install(
              "grep -Ev '^[[:space:]]*(-e|--editable|\\.)' "
                  + path
                  + " > /tmp/requirements.txt && pip install -r /tmp/requirements.txt",
              path));
      steps.add(
          Step.install(
              folders.stream()
                  .map(folder -> " -e " + ShellWords.quote(folder))
                  .collect(Collectors.joining("", "pip install --no-deps", "")),
              path));
    } else {
      steps.add(Step.install("pip install -r " + path + constraint(), path));
    }
    boolean isPackage = !namesItself && isPackage();
    if (isPackage) {
      steps.add(Step.install(itself(), Installation.PROJECT));
    }
    return new Installation(
        Optional.of(new Found<>("pip", path)),
        steps,
        namesItself || isPackage,
        namesItself ? List.of() : unlistedNote());
  }

  /** The list may be outdated, or may leave packages out on purpose, so they are only named. */
  private List<String> unlistedNote() {
    if (INCLUDE.matcher(text).find()) {
      return List.of();
    }
    var listed = packageNames(text).collect(Collectors.toSet());
    var unlisted =
        Toml.read(files, Installation.PROJECT)
            .path("project")
            .path("dependencies")
            .valueStream()
            .map(JsonNode::asText)
            // A marker after the semicolon may limit a package to other systems.
            .filter(requirement -> !requirement.contains(";"))
            .flatMap(Requirements::packageNames)
            .filter(name -> !listed.contains(name))
            .toList();
    return unlisted.isEmpty()
        ? List.of()
        : List.of(
            "Warning: The build installs %s, which lacks these packages of pyproject.toml: %s. If the program needs them, add them there, or install them with --build."
                .formatted(path, String.join(", ", unlisted)));
  }

  private static Stream<String> packageNames(String lines) {
    return NAME.matcher(lines)
        .results()
        .map(line -> line.group(1).toLowerCase(Locale.ROOT).replaceAll("[-_.]+", "-"));
  }

  private boolean isPackage() {
    JsonNode project = Toml.read(files, Installation.PROJECT);
    return project.has("build-system")
        && (project.has("project") || project.path("tool").has("poetry"));
  }

  /**
   * Programs outside of src are found without it, and many of them were never built as a package.
   */
  private String itself() {
    String install = "pip install --no-deps -e .";
    return files.hasFolder("src")
        ? install
        : install
            + " || echo 'The program is not installed as a package, and runs from its folder.'";
  }

  private static final Pattern OPEN_MCP =
      Pattern.compile("(?m)^[ \\t]*mcp(\\[[^\\]]*])?[ \\t]*(>=?[ \\t]*[01][\\d.]*)?[ \\t]*(#.*)?$");

  private String constraint() {
    var bounds = new ArrayList<>(Pin.upperBounds(text));
    if (OPEN_MCP.matcher(text).find() && usesFirstMcp()) {
      // Version 2 of mcp has no FastMCP, and programs that need it seldom say so.
      bounds.add("mcp<2");
    }
    return bounds.stream()
        .map(bound -> " " + ShellWords.quote(bound))
        .collect(Collectors.joining());
  }

  private boolean usesFirstMcp() {
    return Stream.concat(files.atTop(), files.paths().stream().filter(path -> path.contains("/")))
        .filter(path -> path.endsWith(".py"))
        .anyMatch(path -> Mcp.isFirstVersion(path, files.text(path).orElse("")));
  }
}
