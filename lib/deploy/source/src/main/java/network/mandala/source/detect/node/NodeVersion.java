package network.mandala.source.detect.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import org.semver4j.Semver;
import org.semver4j.range.RangeList;
import org.semver4j.range.RangeListFactory;

/**
 * The major version that a program runs with.
 *
 * @param notes what is to be said when it is not the one that the program asks for
 */
record NodeVersion(Found<String> chosen, List<String> notes) {
  private static final List<String> SERVED = Language.NODE.versions();

  /** The names of the versions with long support, from the first, which is 4. */
  private static final List<String> NAMES =
      List.of(
          "argon",
          "boron",
          "carbon",
          "dubnium",
          "erbium",
          "fermium",
          "gallium",
          "hydrogen",
          "iron",
          "jod",
          "krypton",
          "lithium");

  private static final Pattern NUMBER = Pattern.compile("(\\d+)(?:\\.(\\d+))?(?:\\.(\\d+))?");
  private static final Pattern TOOL_VERSIONS = Pattern.compile("(?m)^\\s*node(?:js)?\\s+(\\S+)");
  private static final Pattern MISE =
      Pattern.compile(
          "(?m)^\\s*\"?node(?:js)?\"?\\s*=\\s*(?:\\{\\s*version\\s*=\\s*)?[\\[\\s]*[\"']([^\"']+)");

  static final String LOCK_FILE = "package-lock.json";

  static NodeVersion of(Project project, PlanRequest request) {
    var engines = enginesOfDependencies(project);
    if (request.version().isPresent()) {
      var wish = request.version().get();
      return choose(wish).raisedFor(engines, wish.value());
    }
    var wishes = wishes(project);
    var unreadable =
        wishes.stream()
            .takeWhile(wish -> range(wish.value()).isEmpty())
            .map(
                wish ->
                    "%s names no version of Node.js: \"%s\".".formatted(wish.from(), wish.value()))
            .toList();
    if (unreadable.size() < wishes.size()) {
      var wish = wishes.get(unreadable.size());
      return choose(wish).raisedFor(engines, wish.value()).with(unreadable);
    }
    // npm 6, which came with Node.js 14, was the last to write this format.
    var usual =
        project
            .files()
            .text(LOCK_FILE)
            .filter(lock -> lock.contains("\"lockfileVersion\": 1,"))
            .map(_ -> Found.guessed(SERVED.getFirst(), "the age of " + LOCK_FILE))
            .orElse(new Found<>(Language.NODE.usualVersion(), Found.DEFAULT));
    return new NodeVersion(usual, unreadable).raisedFor(engines, "*");
  }

  /**
   * The oldest version within {@code allowed} that is new enough for the dependencies, or else a
   * note. Upper bounds are ignored: old packages have stale ones.
   */
  private NodeVersion raisedFor(List<Found<String>> engines, String allowed) {
    var newer = SERVED.subList(SERVED.indexOf(chosen.value()) + 1, SERVED.size());
    var unmet =
        engines.stream()
            .filter(range -> !isIn(range.value(), chosen.value()))
            .filter(range -> newer.stream().anyMatch(major -> isIn(range.value(), major)))
            .toList();
    if (unmet.isEmpty()) {
      return this;
    }
    var first = unmet.getFirst();
    var note =
        "%s needs Node.js %s, but runs with %s: change the version if it fails."
            .formatted(first.from(), first.value(), chosen);
    return newer.stream()
        .filter(major -> isIn(allowed, major))
        .filter(major -> unmet.stream().allMatch(range -> isIn(range.value(), major)))
        .findFirst()
        .map(major -> new NodeVersion(new Found<>(major, LOCK_FILE), notes))
        .orElseGet(() -> with(List.of(note)));
  }

  private NodeVersion with(List<String> more) {
    return new NodeVersion(chosen, Stream.concat(more.stream(), notes.stream()).toList());
  }

  /** Whether the newest version of a major is in a range. */
  static boolean isIn(String range, String major) {
    return range(range)
        .filter(known -> known.isSatisfiedBy(Semver.create(Integer.parseInt(major), 999, 999)))
        .isPresent();
  }

  private static List<Found<String>> wishes(Project project) {
    var files = project.files();
    var wishes = new ArrayList<Found<String>>();
    for (String name : List.of(".nvmrc", ".node-version")) {
      files
          .text(name)
          .flatMap(NodeVersion::firstLine)
          .ifPresent(text -> wishes.add(new Found<>(text, name)));
    }
    files.find(".tool-versions", TOOL_VERSIONS).ifPresent(wishes::add);
    files.find("mise.toml", MISE).ifPresent(wishes::add);
    files.find(".mise.toml", MISE).ifPresent(wishes::add);
    for (String field : List.of("volta", "engines")) {
      project
          .json()
          .text(field, "node")
          .ifPresent(text -> wishes.add(new Found<>(text, PackageJson.NAME)));
    }
    return wishes;
  }

  private static Optional<String> firstLine(String text) {
    return text.lines()
        .map(line -> line.replaceFirst("#.*", "").strip())
        .filter(line -> !line.isEmpty())
        .findFirst();
  }

  private static NodeVersion choose(Found<String> wish) {
    RangeList range =
        range(wish.value())
            .orElseThrow(
                () ->
                    refused(
                        "\"%s\" (%s) is not a version of Node.js"
                            .formatted(wish.value(), wish.from())));
    var fitting = SERVED.stream().filter(major -> fits(range, wish.value(), major)).toList();
    if (!fitting.isEmpty()) {
      String best =
          fitting.contains(Language.NODE.usualVersion())
              ? Language.NODE.usualVersion()
              : fitting.reversed().stream()
                  .filter(NodeVersion::hasLongSupport)
                  .findFirst()
                  .orElse(fitting.getLast());
      return new NodeVersion(new Found<>(best, wish.from()), List.of());
    }
    int newest =
        IntStream.range(0, 100)
            .filter(major -> fits(range, wish.value(), String.valueOf(major)))
            .max()
            .orElse(100);
    String next =
        SERVED.stream()
            .filter(major -> Integer.parseInt(major) > newest)
            .findFirst()
            .orElseThrow(
                () ->
                    refused(
                        "There is no Node.js %s here, which %s asks for"
                            .formatted(wish.value(), wish.from())));
    return new NodeVersion(
        new Found<>(next, wish.from()),
        List.of(
            "There is no Node.js %s here, which %s asks for: it runs with Node.js %s."
                .formatted(wish.value(), wish.from(), next)));
  }

  private static PlanRefused refused(String problem) {
    return PlanRefused.noVersion(
        "%s. There are %s: choose one with {VERSION}.", problem, String.join(", ", SERVED));
  }

  /**
   * Whether some version of this major is in the range. Ranges begin and end at the numbers that
   * they name, so these and the ends of the major are enough to try.
   */
  private static boolean fits(RangeList range, String text, String major) {
    int number = Integer.parseInt(major);
    var samples = new ArrayList<Semver>();
    samples.add(Semver.create(number, 999, 999));
    samples.add(Semver.create(number, 0, 0));
    Matcher named = NUMBER.matcher(text);
    while (named.find()) {
      if (named.group(1).equals(major)) {
        samples.add(Semver.create(number, part(named.group(2)), part(named.group(3))));
      }
    }
    return samples.stream().anyMatch(range::isSatisfiedBy);
  }

  private static int part(String digits) {
    return digits == null || digits.length() > 6 ? 0 : Integer.parseInt(digits);
  }

  private static boolean hasLongSupport(String major) {
    return Integer.parseInt(major) % 2 == 0;
  }

  private static Optional<RangeList> range(String wish) {
    String text = wish.toLowerCase(Locale.ROOT).strip();
    if (text.matches("node|latest|current|stable|system")) {
      return Optional.of(RangeListFactory.create(SERVED.getLast()));
    }
    if (text.matches("(--)?lts(/\\*)?")) {
      String newest =
          SERVED.reversed().stream().filter(NodeVersion::hasLongSupport).findFirst().orElseThrow();
      return Optional.of(RangeListFactory.create(newest));
    }
    int name = NAMES.indexOf(text.replaceFirst("^lts[/-]", ""));
    if (name >= 0) {
      return Optional.of(RangeListFactory.create(String.valueOf(4 + 2 * name)));
    }
    String plain =
        text.replaceFirst("^(node(js)?[-@ ]?)", "").replaceAll("(?<![\\w.])v(?=\\d)", "");
    if (!plain.matches("[\\dx*.<>=~^| -]+") || !plain.matches(".*[\\dx*].*")) {
      return Optional.empty();
    }
    try {
      return Optional.of(RangeListFactory.create(plain));
    } catch (RuntimeException notOne) {
      return Optional.empty();
    }
  }

  /**
   * Returns the range of Node.js that each direct dependency asks for, with the name of its
   * package. It is empty without a readable lock file of npm.
   */
  private static List<Found<String>> enginesOfDependencies(Project project) {
    var locked =
        project
            .files()
            .text(LOCK_FILE)
            .map(NodeVersion::lockedPackages)
            .orElse(MissingNode.getInstance());
    return Stream.concat(
            project.json().dependencies().stream(),
            project.json().developmentDependencies().stream())
        .map(
            name ->
                new Found<>(
                    locked.path("node_modules/" + name).path("engines").path("node").asText(),
                    name))
        .filter(range -> !range.value().isBlank())
        .toList();
  }

  private static JsonNode lockedPackages(String lock) {
    try {
      return Json.PLAIN.readTree(lock).path("packages");
    } catch (JsonProcessingException explainedByNpm) {
      return MissingNode.getInstance();
    }
  }
}
