package network.mandala.operator.agent.decide.release;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.Runtime;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.operator.config.OperatorConfig.Images;
import network.mandala.operator.reconcile.Problem;
import network.mandala.webhook.rule.ImageName;

/**
 * The images for a program of one language and version.
 *
 * @param base what it runs on
 * @param tools what it is built in
 */
record LanguageImages(String base, String tools) {

  /**
   * An Agent without a version gets the newest. These came after such Agents were deployed, and an
   * upgrade must not change their language.
   */
  private static final Set<String> ONLY_ON_REQUEST = Set.of("ruby-4.0", "rust-1.98", "rust-1.100");

  /** Empty: the provider has none. */
  static Optional<LanguageImages> of(AgentSpec spec, Images images) {
    String version = version(spec);
    return switch (spec.runtime()) {
      case DOCKER -> both(images.buildah());
      case BUILDPACKS -> both(ImageName.parse(spec.build().builder()).full());
      case STATIC -> both(images.frontend());
      case NODE -> version.isEmpty() ? both(images.node()) : listed(spec, version, images);
      case PYTHON -> version.isEmpty() ? both(images.python()) : listed(spec, version, images);
      case GO, RUST, RUBY, JAVA, PHP, DOTNET -> listed(spec, version, images);
    };
  }

  /** The image to build in: the smaller one, where the Agent's annotations say that it will do. */
  String toolsFor(AgentSpec spec, Map<String, String> annotations) {
    var build = spec.build();
    boolean isPlain = build == null || (build.command() == null && build.directory() == null);
    return isPlain
            && annotations != null
            && spec.source()
                .artifact()
                .equals(annotations.get(ResourceAnnotations.WITHOUT_COMPILERS))
        ? base
        : tools;
  }

  static Problem missing(AgentSpec spec, Images images) {
    var offered = versions(spec.runtime(), images);
    return new Problem(
        AgentReason.RUNTIME_UNSUPPORTED,
        offered.isEmpty()
            ? "This installation has no images for spec.runtime %s. Use another runtime, or a Dockerfile (spec.runtime: docker)."
                .formatted(spec.runtime().word())
            : "This installation has no image for %s %s. Set spec.build.runtimeVersion to one of %s."
                .formatted(spec.runtime().word(), version(spec), String.join(", ", offered)));
  }

  private static Optional<LanguageImages> listed(AgentSpec spec, String version, Images images) {
    var versions = versions(spec.runtime(), images);
    if (versions.isEmpty()) {
      return Optional.empty();
    }
    String prefix = spec.runtime().word() + "-";
    String usual =
        versions.reversed().stream()
            .filter(offered -> !ONLY_ON_REQUEST.contains(prefix + offered))
            .findFirst()
            .orElse(versions.getLast());
    String name = prefix + (version.isEmpty() ? usual : version);
    String base = images.languages().get(name);
    return Optional.ofNullable(base)
        .map(image -> new LanguageImages(image, images.tools().getOrDefault(name, image)));
  }

  /** Oldest first. */
  private static List<String> versions(Runtime runtime, Images images) {
    String prefix = runtime.word() + "-";
    return images.languages().keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .sorted(Comparator.comparing(LanguageImages::sortable))
        .collect(Collectors.toList());
  }

  /** Version 3.9 comes before 3.10. */
  private static String sortable(String version) {
    return List.of(version.split("[.]")).stream()
        .map(part -> "%5s".formatted(part))
        .collect(Collectors.joining());
  }

  private static Optional<LanguageImages> both(String image) {
    return Optional.of(new LanguageImages(image, image));
  }

  private static String version(AgentSpec spec) {
    return spec.build() == null || spec.build().runtimeVersion() == null
        ? ""
        : spec.build().runtimeVersion();
  }
}
