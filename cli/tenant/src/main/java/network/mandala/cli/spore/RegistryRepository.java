package network.mandala.cli.spore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import network.mandala.cli.agent.ArtifactUpload;
import network.mandala.identity.spore.SigstoreFile;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.Blob;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/** The bundles of a project in the registry. */
record RegistryRepository(ProjectApi project, Console console) {
  /** Stores it with the documents beside it. Returns what a Spore names, by digest. */
  String put(BundleFile bundle) {
    try {
      var documents = new LinkedHashMap<String, byte[]>();
      for (var attachment : Attachment.values()) {
        var document = attachment.in(bundle.path().toAbsolutePath().getParent(), bundle.digest());
        if (Files.isRegularFile(document)) {
          // The operator could then read none of the bundle's signatures.
          if (attachment == Attachment.SIGSTORE && Files.size(document) > SigstoreFile.MAX_BYTES) {
            throw new Failure(
                "%s is larger than %d KiB: replace it with the --bundle of 'cosign sign-blob', or remove it"
                    .formatted(document, SigstoreFile.MAX_BYTES >> 10));
          }
          documents.put(attachment.mediaType(), Files.readAllBytes(document));
        }
      }
      return new ArtifactUpload(project, console)
          .store(
              new Blob(Blob.Kind.SPORE, "bundle", bundle.digest(), Files.size(bundle.path())),
              bundle.path(),
              documents);
    } catch (IOException e) {
      throw new Failure("cannot read " + bundle.path() + ": " + e.getMessage(), e);
    }
  }

  /** Stores the bundle if a folder has it. */
  void publish(Path repository, String digest) {
    new FolderRepository(repository)
        .find(digest)
        .ifPresent(
            bundle -> {
              console.progress("publishing " + bundle.path() + " to project " + project.name());
              put(bundle);
            });
  }
}
