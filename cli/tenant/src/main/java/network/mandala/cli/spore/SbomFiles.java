package network.mandala.cli.spore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.identity.spore.InvalidSbom;
import network.mandala.identity.spore.SbomAttestation;
import network.mandala.identity.spore.SporeSigner;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.UserFiles;

/** The SBOM beside a bundle: as it is, and signed. */
record SbomFiles(BundleFile bundle) {

  /** Writes both, or neither if the SBOM is refused. Returns the signed one. */
  Path write(byte[] sbom, SporeSigner key) throws IOException {
    try {
      var signed = SbomAttestation.sign(sbom, bundle.digest(), key);
      Files.write(path(Attachment.SBOM), sbom);
      return Files.write(path(Attachment.SIGNED_SBOM), signed);
    } catch (InvalidSbom e) {
      throw new Failure("cannot sign the SBOM, which must be CycloneDX JSON: " + e.getMessage(), e);
    }
  }

  boolean isSigned() {
    return Files.exists(path(Attachment.SIGNED_SBOM));
  }

  /** Fails unless the bundle's signer has signed an SBOM for it. */
  void verify() {
    var file = path(Attachment.SIGNED_SBOM);
    var ifMissing = "sbom: there is no " + file + ". Make it with 'mandala spore attest'";
    var signed = UserFiles.read(file, SbomAttestation.MAX_BYTES, ifMissing);
    try {
      SbomAttestation.verify(signed, bundle.digest(), bundle.spore().signer());
    } catch (InvalidSbom e) {
      throw new Failure(
          "sbom: %s is invalid: %s. Sign it again with 'mandala spore attest'"
              .formatted(file, e.getMessage()),
          e);
    }
  }

  private Path path(Attachment attachment) {
    return attachment.in(bundle.path().toAbsolutePath().normalize().getParent(), bundle.digest());
  }
}
