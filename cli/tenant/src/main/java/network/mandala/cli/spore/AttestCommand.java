package network.mandala.cli.spore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.identity.spore.SbomAttestation;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.UserFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Signs an SBOM for a bundle that exists. */
@Command(
    name = "attest",
    description =
        "Signs an SBOM for a spore, in place of the one that 'build' made, or for a spore that"
            + " Mycelium built. The bundle and its digest stay as they are.")
final class AttestCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private SporeSource source;

  @Option(
      names = "--sbom",
      required = true,
      paramLabel = "FILE",
      description = "The SBOM, in CycloneDX JSON, of at most 1 MiB.")
  private Path sbom;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "The key file that signed the bundle.")
  private Path keyFile;

  @Mixin private SignOptions signing;

  @Override
  public void run() {
    signing.require(
        signing.hasCommand() == (keyFile == null), "give either --key or --sign-command");
    var bundle = source.bundle();
    var key =
        signing.hasCommand()
            ? signing.signer(bundle.spore().signer())
            : new SigningKeyFile(keyFile).read();
    if (!key.publicKey().equals(bundle.spore().signer())) {
      throw new Failure(
          "%s is signed with %s, and its SBOM must be too: check --key"
              .formatted(bundle.path(), bundle.spore().signer()));
    }
    try {
      var written = new SbomFiles(bundle).write(read(), key).toString();
      output
          .console()
          .answer(
              () -> "Digest: %s%nSigned SBOM: %s".formatted(bundle.digest(), written),
              Map.of("digest", bundle.digest(), "signedSbom", written));
    } catch (IOException e) {
      throw new Failure("cannot write beside " + bundle.path() + ": " + e.getMessage(), e);
    }
  }

  private byte[] read() {
    return UserFiles.read(
        sbom, SbomAttestation.MAX_SBOM_BYTES, "there is no file " + sbom + ": check --sbom");
  }
}
