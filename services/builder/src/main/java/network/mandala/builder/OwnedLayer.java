package network.mandala.builder;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.zip.GZIPInputStream;
import network.mandala.http.Json;
import network.mandala.registry.Digest;
import network.mandala.registry.artifact.FastGzip;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * An image that was made for root runs as another user here. That user gets what the Dockerfile has
 * made, which is one layer, and root's home.
 */
final class OwnedLayer {
  private static final long USER = 65532;

  private OwnedLayer() {}

  /** Also changes {@code config}. */
  static ImageFolder.Content apply(ImageFolder.Content content, ObjectNode config, Path file)
      throws IOException {
    var manifest = Json.PLAIN.readTree(content.manifest());
    int last = content.layers().size() - 1;
    var contents = config.withArray("/rootfs/diff_ids");
    if (last < 0
        || contents.isEmpty()
        || !(manifest.path("layers").path(contents.size() - 1) instanceof ObjectNode layer)
        || !layer.path("mediaType").asText().endsWith("gzip")
        || !layer.path("digest").asText().equals(content.layers().get(last).digest().value())) {
      return content;
    }
    var packed = Digest.sha256();
    var plain = Digest.sha256();
    try (var in =
            new TarArchiveInputStream(
                new BufferedInputStream(
                    new GZIPInputStream(
                        Files.newInputStream(content.layers().get(last).file()), 1 << 16)),
                "UTF-8");
        var out =
            new TarArchiveOutputStream(
                new BufferedOutputStream(
                    new DigestOutputStream(
                        new FastGzip(new DigestOutputStream(Files.newOutputStream(file), packed)),
                        plain),
                    1 << 16),
                "UTF-8")) {
      copy(in, out);
    }
    var blob = new ImageFolder.Blob(Digest.of(packed), Files.size(file), file);
    layer.put("digest", blob.digest().value()).put("size", blob.bytes());
    contents.set(contents.size() - 1, Digest.of(plain).value());
    if (config
        .at("/config/Env")
        .valueStream()
        .noneMatch(variable -> variable.asText().startsWith("HOME="))) {
      config.withArray("/config/Env").add("HOME=/root");
    }
    var blobs = new ArrayList<>(content.blobs());
    blobs.set(last, blob);
    return new ImageFolder.Content(Json.bytes(manifest), blobs);
  }

  private static void copy(TarArchiveInputStream in, TarArchiveOutputStream out)
      throws IOException {
    out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    out.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    boolean hasHome = false;
    for (var entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
      hasHome |= entry.getName().matches("(\\./)?root/?");
      out.putArchiveEntry(owned(entry));
      in.transferTo(out);
      out.closeArchiveEntry();
    }
    if (!hasHome) {
      var home = new TarArchiveEntry("root/");
      home.setModTime(0);
      out.putArchiveEntry(owned(home));
      out.closeArchiveEntry();
    }
  }

  private static TarArchiveEntry owned(TarArchiveEntry entry) {
    if (entry.getLongUserId() == 0) {
      entry.setUserId(USER);
      entry.setGroupId(USER);
      entry.setNames("", "");
    }
    return entry;
  }
}
