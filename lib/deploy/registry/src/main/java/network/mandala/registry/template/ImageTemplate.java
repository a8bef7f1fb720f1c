package network.mandala.registry.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mandala.registry.Digest;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;

/**
 * An image whose top layer is its source, and in whose build no code of the tenant ran. A tenant
 * can overwrite the record, so a reader takes no repository from it.
 *
 * @param image in the agent's repository
 * @param source what it was built from, by digest
 * @param plan stands for the builder's plan of that source
 * @param packageFiles stands for the files that decide what is installed
 * @param base digest of the base image; empty for one of another registry
 * @param day of the build in UTC, as 2026-03-01
 * @param packages in the image, as JSON
 * @param provenance of the image, as JSON
 */
public record ImageTemplate(
    Digest image,
    String source,
    String plan,
    Digest packageFiles,
    String base,
    String day,
    String packages,
    String provenance) {

  /** What {@link #packageFiles} stands for, at the top of a source. */
  public static final List<String> PACKAGE_FILES =
      List.of(
          "package.json",
          "package-lock.json",
          "npm-shrinkwrap.json",
          ".npmrc",
          "binding.gyp",
          "requirements.txt");

  private static final String TYPE = "application/vnd.mandala.image-template.v1";
  private static final String PREFIX = "network.mandala.";

  /** Enough for some 1,500 packages. */
  private static final int MOST_BYTES = 512 * 1024;

  /** {@code find} gives the digest of one of {@link #PACKAGE_FILES}, if the source has it. */
  public static Digest packageFiles(Function<String, Optional<Digest>> find) {
    return Digest.of(
        PACKAGE_FILES.stream()
            .map(name -> find.apply(name).map(Digest::value).orElse("none"))
            .collect(Collectors.joining(" "))
            .getBytes(UTF_8));
  }

  /** Stores nothing that is too large to be loaded. */
  public void store(RegistryClient registry, Reference tag) {
    if (packages.length() < MOST_BYTES) {
      new CacheRecords(registry)
          .store(
              tag,
              TYPE,
              Map.of(
                  PREFIX + "image", image.value(),
                  PREFIX + "source", source,
                  PREFIX + "plan", plan,
                  PREFIX + "package-files", packageFiles.value(),
                  PREFIX + "base", base,
                  PREFIX + "day", day,
                  PREFIX + "packages", packages,
                  PREFIX + "provenance", provenance));
    }
  }

  static Optional<ImageTemplate> load(RegistryClient registry, Reference tag) {
    var texts = new CacheRecords(registry).load(tag, MOST_BYTES);
    Function<String, String> text = name -> texts.getOrDefault(PREFIX + name, "");
    try {
      return Optional.of(
          new ImageTemplate(
              new Digest(text.apply("image")),
              text.apply("source"),
              text.apply("plan"),
              new Digest(text.apply("package-files")),
              text.apply("base"),
              text.apply("day"),
              text.apply("packages"),
              text.apply("provenance")));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
