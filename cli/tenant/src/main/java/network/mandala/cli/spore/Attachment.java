package network.mandala.cli.spore;

import java.nio.file.Path;
import network.mandala.identity.spore.SbomAttestation;
import network.mandala.identity.spore.SigstoreFile;
import network.mandala.registry.sbom.Sbom;

/** Documents about a bundle, in files beside it that are named by its digest. */
enum Attachment {
  SBOM(".sbom.cdx.json", Sbom.MEDIA_TYPE),
  SIGNED_SBOM(SbomAttestation.FILE_ENDING, SbomAttestation.MEDIA_TYPE),
  SIGSTORE(SigstoreFile.FILE_ENDING, SigstoreFile.MEDIA_TYPE),
  PROVENANCE(".provenance.json", "application/vnd.in-toto+json");

  private final String ending;
  private final String mediaType;

  Attachment(String ending, String mediaType) {
    this.ending = ending;
    this.mediaType = mediaType;
  }

  Path in(Path folder, String digest) {
    return folder.resolve(digest + ending);
  }

  String mediaType() {
    return mediaType;
  }
}
