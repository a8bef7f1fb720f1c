package network.mandala.cli.spore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import network.mandala.cli.agent.ArtifactUpload;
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
