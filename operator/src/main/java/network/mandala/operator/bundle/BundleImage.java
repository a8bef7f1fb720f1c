package network.mandala.operator.bundle;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import network.mandala.crds.spore.SporeReason;
import network.mandala.identity.spore.BundleLimits;
import network.mandala.identity.spore.BundleReader;
import network.mandala.identity.spore.Spore;
import network.mandala.operator.image.BaseImage;
import network.mandala.operator.image.BaseImageMissing;
import network.mandala.operator.image.ImageManifest;
import network.mandala.operator.image.InstallationRegistry;
import network.mandala.operator.registry.Access;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.Referrers;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.artifact.Folders;
import network.mandala.registry.artifact.SporeStore;

/**
 * Pulls a bundle, verifies it and pushes it as an image. The image is reproducible, and its program
 * is copied from the verified bytes.
 *
 * <p>The operator does this itself, because starting a Job's pod would take as long as all the
 * rest.
 */
final class BundleImage {

  private static final int MAX_ATTACHMENTS = 5;

  private final Supplier<Reference> baseImage;
  private final long maxBytes;
  private final InstallationRegistry installation;

  /** For reading bundles; it makes no images that need a base. */
  BundleImage(InstallationRegistry installation, long maxBytes) {
    this(installation, null, maxBytes);
  }

  BundleImage(InstallationRegistry installation, Supplier<Reference> baseImage, long maxBytes) {
    this.baseImage = baseImage;
    this.maxBytes = maxBytes;
    this.installation = installation;
  }

  /**
   * @throws BundleRefused if the bundle cannot run here
   * @throws network.mandala.identity.spore.InvalidSpore if it is invalid
   * @throws network.mandala.registry.RegistryFault if a pull or push fails
   */
  Bundle make(BundleKey key) throws IOException {
    var folder = Files.createTempDirectory("mandala-bundle-");
    try (var registry = registry(key)) {
      return make(key, registry, folder);
    } finally {
      Folders.delete(folder);
    }
  }

  /** Pulls and verifies the bundle, but pushes nothing: the result has no image. */
  Bundle inspect(BundleKey key) throws IOException {
    var folder = Files.createTempDirectory("mandala-bundle-");
    try (var client = registry(key)) {
      var file = folder.resolve("bundle");
      var digest = fetch(key, client, file);
      var spore = read(file, folder.resolve("binary"));
      return Bundle.of(hex(digest), "", spore.signer().base64(), spore.manifest());
    } finally {
      Folders.delete(folder);
    }
  }

  /** The latest documents of a type that are attached to the bundle, unchecked. */
  List<byte[]> loadAttachments(BundleKey key, String mediaType) {
    var artifact = key.source().contains("@") ? artifact(key) : sources(key).with(key.source());
    try (var client = registry(key)) {
      return new Referrers(client).load(artifact, mediaType, MAX_ATTACHMENTS, maxBytes);
    }
  }

  /** No agent's name has an underscore, so no agent's repository collides with it. */
  private Reference sources(BundleKey key) {
    return new Reference(installation.host(), key.project() + "/spore_bundles/source", "");
  }

  private Bundle make(BundleKey key, RegistryClient registry, Path folder) throws IOException {
    var file = folder.resolve("bundle");
    var digest = fetch(key, registry, file);
    var program = folder.resolve("binary");
    var spore = read(file, program);
    Files.delete(file);
    var manifest = spore.manifest();
    PodRules.check(manifest);
    var elf = ElfProgram.read(head(program));
    requireRunnable(elf);
    var target = new Reference(installation.host(), key.project() + "/spore_bundles/image", "");
    var layers = new ArrayList<ImageManifest.Layer>();
    if (elf.needsGlibc()) {
      layers.addAll(base(registry, elf.architecture(), target, folder).layers());
    }
    layers.add(layer(registry, program, manifest.command(), target, folder));
    var config =
        ImageManifest.config(
            elf.architecture(),
            ImageLayer.USER,
            "/" + ImageLayer.FOLDER,
            "/" + ImageLayer.FOLDER + "/" + manifest.command(),
            layers);
    registry.pushBlob(target.repository(), config);
    var image =
        registry.pushManifest(
            target.with(hex(digest)), Manifest.IMAGE, ImageManifest.manifest(config, layers));
    return Bundle.of(hex(digest), target.with(image).toString(), spore.signer().base64(), manifest);
  }

  private Digest fetch(BundleKey key, RegistryClient registry, Path file) {
    var store = new SporeStore(registry);
    if (!key.source().contains("@")) {
      var digest = new Digest("sha256:" + key.source());
      store.pull(sources(key), digest, file, maxBytes, Progress.SILENT);
      return digest;
    }
    var artifact = artifact(key);
    store.pull(artifact, file, maxBytes, Progress.SILENT);
    return store.contentOf(artifact);
  }

  /** Allows only the installation's registry, so a tenant cannot choose whom the operator calls. */
  private Reference artifact(BundleKey key) {
    var prefix = installation.host() + "/";
    var path =
        key.source().startsWith(prefix) ? key.source().substring(prefix.length()) : key.source();
    try {
      var artifact = Reference.parse(prefix + path);
      if (artifact.repository().startsWith(key.project() + "/")) {
        return artifact;
      }
    } catch (IllegalArgumentException e) {
      throw new BundleRefused(SporeReason.INVALID_SPEC, "spec.bundle.artifact: " + e.getMessage());
    }
    throw new BundleRefused(
        SporeReason.INVALID_SPEC,
        "spec.bundle.artifact is not below %s%s/. A bundle must be in one of the project's own repositories. Publish it with mandala spore publish."
            .formatted(prefix, key.project()));
  }

  private Spore read(Path file, Path program) throws IOException {
    var limits = new BundleLimits(maxBytes, BundleLimits.DEFAULT.manifest(), maxBytes);
    try (var in = Files.newInputStream(file);
        var out = new BufferedOutputStream(Files.newOutputStream(program))) {
      return new BundleReader(limits).read(in, out);
    }
  }

  private void requireRunnable(ElfProgram elf) {
    if (!elf.architecture().equals(installation.architecture())) {
      throw new BundleRefused(
          SporeReason.BINARY_UNSUPPORTED,
          "binary: it is built for %s, but the nodes are %s: build it for linux/%2$s."
              .formatted(elf.architecture(), installation.architecture()));
    }
    if (!elf.interpreter().isEmpty() && !elf.needsGlibc()) {
      throw new BundleRefused(
          SporeReason.BINARY_UNSUPPORTED,
          "binary: it needs the loader %s, which is not available. Link it statically (Go: CGO_ENABLED=0), or against glibc."
              .formatted(elf.interpreter().replaceAll("[^ -~]", "?")));
    }
  }

  private BaseImage base(
      RegistryClient registry, String architecture, Reference target, Path folder)
      throws IOException {
    try {
      return BaseImage.mount(registry, baseImage.get(), architecture, target, folder);
    } catch (BaseImageMissing e) {
      throw new BundleRefused(
          SporeReason.BINARY_UNSUPPORTED,
          "binary: it needs glibc, and this installation has no base image for %s. Link it statically (Go: CGO_ENABLED=0)."
              .formatted(architecture));
    }
  }

  private static ImageManifest.Layer layer(
      RegistryClient registry, Path program, String command, Reference target, Path folder)
      throws IOException {
    var file = folder.resolve("layer.tar");
    var digest = ImageLayer.write(program, command, file);
    registry.pushBlob(target.repository(), digest, file, Progress.SILENT);
    return ImageManifest.Layer.plain(digest, Files.size(file));
  }

  private static byte[] head(Path program) throws IOException {
    try (var in = Files.newInputStream(program)) {
      return in.readNBytes(ElfProgram.HEAD);
    }
  }

  /** A client without access to other projects. */
  private RegistryClient registry(BundleKey key) {
    var rights =
        List.of(
            Access.pull(key.project() + "/*"),
            Access.pullAndPush(key.project() + "/spore_bundles/image"),
            Access.pull("mandala/*"));
    return installation.open(key.project(), key.uid(), rights);
  }

  private static String hex(Digest digest) {
    return digest.value().substring("sha256:".length());
  }
}
