package network.mandala.registry.artifact;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import network.mandala.registry.Digest;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Writes a layer of an image. The same calls give the same bytes: entries have no times, and a file
 * is executable or not. Paths are absolute. Used by one thread.
 */
public final class LayerWriter implements Closeable {
  public static final int ROOT = 0;

  /** The user that built programs run as. */
  public static final int NONROOT = 65532;

  private static final int LINK_MODE = 0777;
  private static final int EXECUTABLE_MODE = 0755;
  private static final int PLAIN_MODE = 0644;
  private static final int BUFFER = 64 * 1024;

  /** Some programs take 1970 for "none". */
  private static final long MODIFIED_MILLIS = 1000;

  private final MessageDigest compressed = Digest.sha256();
  private final MessageDigest expanded = Digest.sha256();
  private final TarArchiveOutputStream tar;

  /**
   * @param digest of the compressed bytes
   * @param content digest of the tar archive, which OCI calls the diff ID
   */
  public record Digests(Digest digest, Digest content) {}

  public LayerWriter(OutputStream out) throws IOException {
    var gzip = new FastGzip(new DigestOutputStream(out, compressed));
    tar =
        new TarArchiveOutputStream(
            new DigestOutputStream(new BufferedOutputStream(gzip, BUFFER), expanded), "UTF-8");
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    tar.setAddPaxHeadersForNonAsciiNames(true);
  }

  public void folder(String path, int owner) throws IOException {
    begin(new TarArchiveEntry(path.substring(1) + "/"), EXECUTABLE_MODE, owner);
    tar.closeArchiveEntry();
  }

  public void file(String path, int owner, boolean executable, long size, InputStream content)
      throws IOException {
    var entry = new TarArchiveEntry(path.substring(1));
    entry.setSize(size);
    begin(entry, executable ? EXECUTABLE_MODE : PLAIN_MODE, owner);
    content.transferTo(tar);
    tar.closeArchiveEntry();
  }

  public void symbolicLink(String path, int owner, String target) throws IOException {
    var entry = new TarArchiveEntry(path.substring(1), TarConstants.LF_SYMLINK);
    entry.setLinkName(target);
    begin(entry, LINK_MODE, owner);
    tar.closeArchiveEntry();
  }

  /** Another name of the file that was written as {@code first}. */
  public void hardLink(String path, int owner, boolean executable, String first)
      throws IOException {
    var entry = new TarArchiveEntry(path.substring(1), TarConstants.LF_LINK);
    entry.setLinkName(first.substring(1));
    begin(entry, executable ? EXECUTABLE_MODE : PLAIN_MODE, owner);
    tar.closeArchiveEntry();
  }

  /** Ends the layer and closes the stream. */
  public Digests finish() throws IOException {
    close();
    return new Digests(Digest.of(compressed), Digest.of(expanded));
  }

  @Override
  public void close() throws IOException {
    tar.close();
  }

  private void begin(TarArchiveEntry entry, int mode, int owner) throws IOException {
    entry.setMode(mode);
    entry.setModTime(MODIFIED_MILLIS);
    entry.setIds(owner, owner);
    entry.setNames("", "");
    tar.putArchiveEntry(entry);
  }
}
