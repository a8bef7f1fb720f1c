package network.mandala.builder;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Optional;
import network.mandala.registry.Digest;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.artifact.SmallSource;
import network.mandala.registry.sbom.Packages;
import network.mandala.registry.template.ImageTemplate;

/** Leaves what the operator needs to make the image of the next source without a pod. */
record TemplateRecord(Settings settings, Instant started) {

  /** Only for an image in whose build no code of the tenant has run. */
  void store(RegistryClient registry, Reference image, Optional<Digest> base, Packages packages)
      throws IOException {
    if (settings.template().isEmpty()) {
      return;
    }
    var digests = new HashMap<String, Digest>();
    for (String name : ImageTemplate.PACKAGE_FILES) {
      Path file = settings.sourceFolder().resolve(name);
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            || Files.size(file) > SmallSource.MOST_BYTES) {
          return;
        }
        digests.put(name, Digest.of(Files.readAllBytes(file)));
      }
    }
    new ImageTemplate(
            new Digest(image.selector()),
            settings.source().toString(),
            FirstResult.of(settings).plan().digest(),
            ImageTemplate.packageFiles(name -> Optional.ofNullable(digests.get(name))),
            base.map(Digest::value).orElse(""),
            LocalDate.ofInstant(started, ZoneOffset.UTC).toString(),
            packages.json(),
            new String(Provenance.of(settings, image, base), UTF_8))
        .store(registry, settings.template().get());
  }
}
