package network.mandala.cli.spore;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import network.mandala.identity.spore.BinaryFormat;
import network.mandala.identity.spore.BundleWriter;
import network.mandala.identity.spore.InvalidSpore;
import network.mandala.identity.spore.SporeManifest;
import network.mandala.identity.spore.SporeSigner;
import network.mandala.registry.sbom.Packages;
import network.mandala.registry.sbom.Sbom;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.FileModes;

/** From a manifest and a program to a bundle, with its documents beside it. */
final class SporeBuild {
  private final Path binary;
  private final Path folder;

  SporeBuild(Path binary, Path folder) {
    this.binary = binary;
    this.folder = folder;
  }

  /** The bundle, read again and checked. What was there under its name is replaced at once. */
  BundleFile run(SporeManifest draft, SporeSigner key) {
    return write(draft, key, bundle -> writeSbom(bundle, key));
  }

  BundleFile runWithoutSbom(SporeManifest draft, SporeSigner key) {
    return write(draft, key, _ -> {});
  }

  private interface SbomWriter {
    void write(BundleFile bundle) throws IOException;
  }

  /** The bundle gets its name last, so a signer that fails on the SBOM replaces nothing. */
  private BundleFile write(SporeManifest draft, SporeSigner key, SbomWriter sbom) {
    require(draft);
    try {
      Files.createDirectories(folder);
      var target = folder.resolve(fileName(draft));
      var work = Files.createTempFile(folder, ".mandala-", ".spore");
      work.toFile().deleteOnExit(); // The user may interrupt a signer that waits.
      try {
        try (var out = new BufferedOutputStream(Files.newOutputStream(work))) {
          BundleWriter.write(draft, key, () -> Files.newInputStream(binary), out);
        }
        var checked = BundleFile.check(work);
        var bundle = new BundleFile(target, checked.spore(), checked.digest());
        sbom.write(bundle);
        writeProvenance(bundle);
        FileModes.set(work, "rw-r--r--");
        Files.move(
            work, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        return bundle;
      } finally {
        Files.deleteIfExists(work);
      }
    } catch (InvalidSpore refused) {
      throw new Failure("cannot build the spore. " + refused.getMessage(), refused);
    } catch (IOException e) {
      throw new Failure("cannot write to " + folder + ": " + e.getMessage(), e);
    }
  }

  /** Fails, before a key is asked for, where no bundle will come of it. */
  void require(SporeManifest draft) {
    fileName(draft);
    if (!Files.isRegularFile(binary)) {
      throw new Failure("there is no program " + binary + ": check --binary");
    }
  }

  /**
   * Why no cluster will run the program. No refusal: a Mycelium mesh runs it where it was built.
   */
  Optional<String> findWarning() {
    try (var in = Files.newInputStream(binary)) {
      var head = in.readNBytes(BinaryFormat.MAGIC_BYTES);
      return BinaryFormat.isElf(head)
          ? Optional.empty()
          : Optional.of(
              "warning: %s is %s, not a Linux program, so `mandala spore run` will refuse this spore. %s%s"
                  .formatted(
                      binary,
                      BinaryFormat.describe(head),
                      BinaryFormat.REMEDY,
                      BinaryFormat.isScript(head)
                          ? ", or use `mesh run`, which runs a script if the machine has its interpreter"
                          : ""));
    } catch (IOException e) {
      throw new Failure("cannot read " + binary + ": check --binary", e);
    }
  }

  private void writeSbom(BundleFile bundle, SporeSigner key) throws IOException {
    var manifest = bundle.spore().manifest();
    var sbom =
        Sbom.ofProgram(
            manifest.name(),
            manifest.version(),
            manifest.binarySha256(),
            Packages.inProgram(binary));
    try {
      new SbomFiles(bundle).write(sbom.json(), key);
    } catch (Failure e) {
      throw new Failure(
          e.getMessage()
              + "\nThe spore was not written, because its SBOM could not be signed. To build it without one, add --no-sbom.",
          e);
    }
  }

  private void writeProvenance(BundleFile bundle) throws IOException {
    var manifest = bundle.spore().manifest();
    Files.write(
        Attachment.PROVENANCE.in(folder, bundle.digest()),
        SporeProvenance.of(manifest, bundle.path().getFileName().toString(), bundle.digest()));
  }

  private static String fileName(SporeManifest manifest) {
    var name = manifest.name() + "-" + manifest.version() + ".spore";
    if (manifest.name().isEmpty()
        || manifest.name().startsWith(".")
        || name.chars().anyMatch(letter -> letter == '/' || letter < ' ')) {
      throw new Failure(
          "the file of a spore is called NAME-VERSION.spore: name and version of the manifest must"
              + " have no slash and no control character, and name must not be empty or begin with"
              + " a dot");
    }
    return name;
  }
}
