package network.mandala.mesh.agent;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.HexFormat;
import java.util.Set;
import network.mandala.identity.Sha256;
import network.mandala.identity.spore.BundleLimits;
import network.mandala.identity.spore.BundleReader;
import network.mandala.identity.spore.InvalidSpore;
import network.mandala.identity.spore.SporeManifest;
import network.mandala.identity.spore.SporePublicKey;
import network.mandala.terminal.Failure;

/**
 * The folder that {@code mesh publish} fills, as an agent reads it.
 *
 * @param signers whose bundles may run; if empty, the digest alone decides
 */
public record Repository(Path folder, Set<SporePublicKey> signers) {
  public Path path(String digest) {
    return folder.resolve(digest + ".spore");
  }

  /** Fails unless the bundle may run. */
  public SporeManifest verify(String digest) {
    return extract(digest, OutputStream.nullOutputStream());
  }

  /**
   * Verifies the very bytes that it extracts.
   *
   * @param program what it got is worth nothing if this fails
   */
  SporeManifest extract(String digest, OutputStream program) {
    var file = path(digest);
    var hash = Sha256.running();
    try (var in = new DigestInputStream(Files.newInputStream(file), hash)) {
      var spore = new BundleReader(BundleLimits.DEFAULT).read(in, program);
      var found = HexFormat.of().formatHex(hash.digest());
      if (!found.equals(digest)) {
        throw new Failure(
            "%s was changed: its digest is %s. Publish the bundle again".formatted(file, found));
      }
      if (!signers.isEmpty() && !signers.contains(spore.signer())) {
        throw new Failure(
            "%s is signed with %s, which no -trust names".formatted(file, spore.signer()));
      }
      return spore.manifest();
    } catch (InvalidSpore e) {
      throw new Failure(
          "%s is not a valid spore. %s. Publish the bundle again".formatted(file, e.getMessage()),
          e);
    } catch (NoSuchFileException e) {
      throw new Failure(
          "the repository %s has no spore %s: run mesh publish, or check -repo"
              .formatted(folder, digest),
          e);
    } catch (IOException e) {
      throw new Failure("cannot extract %s: %s".formatted(file, Failure.words(e)), e);
    }
  }
}
