package network.mandala.cli.agent;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.manifest.SourceTree;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Language;
import network.mandala.plan.Step;

/** Which of the local cluster's images a push needs, as {@code NAME:TAG}. Pure. */
final class RequiredImages {
  private static final String WEB_SERVER = "nginx:1";
  private static final String LOCK_FILE = "package-lock.json";
  private static final Pattern BASE =
      Pattern.compile("(?im)^FROM\\s+mandala/((?:node|python|jre|nginx):1)\\b");

  /** As values-local.yaml has them. */
  private static final Map<Language, String> WITHOUT_VERSION =
      Map.of(Language.NODE, "node:22", Language.PYTHON, "python:1", Language.DOCKER, "buildah:1");

  private RequiredImages() {}

  /** The images of a plan, but for the one with compilers. */
  static List<String> of(BuildPlan plan, String dockerfile) {
    var images = new ArrayList<String>();
    plan.version().ifPresent(version -> images.add(plan.language().word() + ":" + version.value()));
    if (plan.version().isEmpty() && WITHOUT_VERSION.containsKey(plan.language())) {
      images.add(WITHOUT_VERSION.get(plan.language()));
    }
    if (plan.site().isPresent()) {
      images.add(WEB_SERVER);
    }
    if (plan.language() == Language.DOCKER) {
      BASE.matcher(dockerfile).results().forEach(base -> images.add(base.group(1)));
    }
    return images;
  }

  /**
   * The images of the databases and the frontend among an Agent's fields. MySQL is always there.
   */
  static List<String> of(JsonNode fields) {
    return Map.of(
            "/databases/mongo",
            "mongo:8",
            "/databases/redis",
            "redis:8",
            "/databases/postgres",
            "postgres:18",
            "/frontend/directory",
            WEB_SERVER)
        .entrySet()
        .stream()
        .filter(image -> !fields.at(image.getKey()).isMissingNode())
        .map(Map.Entry::getValue)
        .sorted()
        .toList();
  }

  /** The image with compilers, if the plan's language has one. */
  static List<String> compilers(BuildPlan plan) {
    return plan.version().stream()
        .map(version -> plan.language().word() + ":" + version.value() + "-build")
        .toList();
  }

  /** False only where it is certain: nothing is installed, or npm's lock file shows no script. */
  static boolean mayCompile(BuildPlan plan, SourceTree source) {
    if (plan.steps().isEmpty()) {
      return false;
    }
    return plan.language() != Language.NODE
        || plan.steps().stream()
            .anyMatch(step -> step.kind() != Step.Kind.INSTALL || !step.from().equals(LOCK_FILE))
        || source.hasFile("binding.gyp")
        || !locksOnlyPlainPackages(source);
  }

  private static boolean locksOnlyPlainPackages(SourceTree source) {
    try {
      var declared = Json.PLAIN.readTree(source.text("package.json").orElse(""));
      var locked = Json.PLAIN.readTree(source.text(LOCK_FILE).orElse("")).path("packages");
      return locked.has("")
          && Stream.of(
                  "dependencies", "devDependencies", "optionalDependencies", "peerDependencies")
              .allMatch(kind -> declared.path(kind).equals(locked.path("").path(kind)))
          && Stream.of("preinstall", "install", "postinstall", "prepare")
              .noneMatch(declared.path("scripts")::has)
          && locked.valueStream().allMatch(RequiredImages::isPlain);
    } catch (JsonProcessingException explainedByNpm) {
      return false;
    }
  }

  /** Git comes with the compilers. */
  private static boolean isPlain(JsonNode locked) {
    return !locked.path("hasInstallScript").asBoolean()
        && locked.path("resolved").asText("http").startsWith("http");
  }
}
