package network.mandala.builder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mandala.registry.Digest;
import network.mandala.registry.Reference;
import network.mandala.registry.artifact.Folders;

/**
 * Which image the build before made, written down in the cache of the buildpacks as the name of a
 * file: they know their layers again by its labels. Code of the tenant can write there too, so it
 * names no other repository than the agent's own.
 */
final class PreviousImage {
  private static final String PREFIX = "image-";

  private final Path folder;
  private final Reference target;

  private PreviousImage(Path folder, Reference target) {
    this.folder = folder;
    this.target = target;
  }

  static PreviousImage in(Settings settings) {
    return new PreviousImage(settings.work().resolve("cache/buildpacks"), settings.target());
  }

  Optional<Reference> find() throws IOException {
    if (!Files.isDirectory(folder)) {
      return Optional.empty();
    }
    try (var files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches(PREFIX + "[0-9a-f]{64}"))
          .map(name -> target.with("sha256:" + name.substring(PREFIX.length())))
          .findFirst();
    }
  }

  void remember(Digest digest) throws IOException {
    try (var files = Files.newDirectoryStream(Files.createDirectories(folder), PREFIX + "*")) {
      for (Path file : files) {
        Folders.delete(file);
      }
    }
    Files.writeString(folder.resolve(PREFIX + digest.value().substring("sha256:".length())), "");
  }
}
