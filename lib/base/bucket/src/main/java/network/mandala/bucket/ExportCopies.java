package network.mandala.bucket;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.NavigableMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An application's exports in a bucket, as {@code exports/AGENT/TIME.SOURCE.tar.age}. They are
 * stored as they are, so that they open without Mandala.
 */
public record ExportCopies(Bucket bucket, String agent) {
  private static final String NAME = "[0-9]{8}T[0-9]{6}Z\\.[0-9a-f]{8}\\.tar\\.age";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /** Small, because a bridge writes several at once. It allows a file of 78 GiB. */
  private static final int PART_BYTES = 8 << 20;

  private static final int LISTED = 10;

  /** One file of the bucket. */
  public record Copy(String name, long sizeBytes) {}

  /**
   * Uploads one and reads it back. Only then are the older ones of that source deleted, unless the
   * bucket refuses that.
   *
   * @param source eight hexadecimal digits, so that another provider's files are left alone
   */
  public void add(Instant time, String source, int keep, Bucket.Content content)
      throws IOException {
    var suffix = "." + source + ".tar.age";
    var name = TIME.format(time) + suffix;
    // This comes first, so that wrong keys cost no export.
    var older =
        list().descendingKeySet().stream()
            .filter(it -> it.endsWith(suffix) && !it.equals(name))
            .toList();
    var written = sha256();
    var size = new AtomicLong();
    bucket.putAsIs(
        path(name),
        PART_BYTES,
        out ->
            content.writeTo(
                new DigestOutputStream(out, written) {
                  @Override
                  public void write(int value) throws IOException {
                    write(new byte[] {(byte) value}, 0, 1);
                  }

                  @Override
                  public void write(byte[] bytes, int offset, int length) throws IOException {
                    super.write(bytes, offset, length);
                    size.addAndGet(length);
                  }
                }));
    verify(new Copy(name, size.get()), written.digest());
    for (var old : older.stream().skip(keep - 1L).toList()) {
      bucket.delete(path(old));
    }
  }

  /** One that is not known to be good must not be taken for the newest. */
  private void verify(Copy copy, byte[] digest) throws IOException {
    try {
      var read = sha256();
      download(copy, new DigestOutputStream(OutputStream.nullOutputStream(), read));
      if (!MessageDigest.isEqual(digest, read.digest())) {
        throw new IOException("the bucket returns other bytes than it got for " + copy.name());
      }
    } catch (IOException e) {
      try {
        bucket.delete(path(copy.name()));
      } catch (IOException also) {
        e.addSuppressed(also);
      }
      throw e;
    }
  }

  /**
   * The newest whose name begins with this, which may be empty.
   *
   * @throws FileNotFoundException if there is none
   */
  public Copy newest(String beginning) throws IOException {
    var all = list().descendingMap();
    return all.entrySet().stream()
        .filter(file -> file.getKey().startsWith(beginning))
        .map(file -> new Copy(file.getKey(), file.getValue()))
        .findFirst()
        .orElseThrow(
            () ->
                new FileNotFoundException(
                    all.isEmpty()
                        ? "the bucket has no export of an agent %s: check the name and S3_URL"
                            .formatted(agent)
                        : "the bucket has no such export; the newest are "
                            + String.join(", ", all.keySet().stream().limit(LISTED).toList())));
  }

  public void download(Copy copy, OutputStream out) throws IOException {
    bucket.copyAsIs(path(copy.name()), copy.sizeBytes(), out);
  }

  private NavigableMap<String, Long> list() throws IOException {
    var all = bucket.list("exports/" + agent);
    all.keySet().removeIf(name -> !name.matches(NAME));
    return all;
  }

  private String path(String name) {
    return "exports/" + agent + "/" + name;
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
