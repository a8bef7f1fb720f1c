package network.mandala.tenant.service.archive;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.Enumeration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import network.mandala.http.Json;
import network.mandala.identity.HexId;
import network.mandala.identity.Sha256;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.api.archive.ArchivedBlob;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.text.PlainText;

/** The file of an exported application, open for reading. Its author may be anybody. */
public final class ApplicationArchive implements Closeable {
  private static final int MAX_DESCRIPTION_BYTES = 32 << 20;
  private static final int MAX_AGENTS = 100;

  private final RandomAccessFile file;
  private final AgeFile age;
  private final Map<String, TarIndex.Span> files;
  private final ArchivedApplication application;

  /** Checks the content of one stream. */
  private interface Check {
    void read(InputStream in) throws IOException;
  }

  private ApplicationArchive(RandomAccessFile file, String passphrase) throws IOException {
    this.file = file;
    age = new AgeFile(file, passphrase);
    files = TarIndex.read(age);
    application = parse(description());
    var unknown = new TreeSet<>(files.keySet());
    unknown.remove(Layout.DESCRIPTION);
    for (var stream : checks().keySet()) {
      if (parts(stream).isEmpty()) {
        throw new IOException("it lacks " + Layout.part(stream, 0));
      }
      parts(stream).forEach(unknown::remove);
    }
    if (!unknown.isEmpty()) {
      throw new IOException(
          "%s does not belong in it, or follows a missing part"
              .formatted(PlainText.line(unknown.first())));
    }
  }

  /** The messages of its failures call the file "it". */
  public static ApplicationArchive open(Path path, String passphrase) throws IOException {
    var file = new RandomAccessFile(path.toFile(), "r");
    try {
      return new ApplicationArchive(file, passphrase);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  public ArchivedApplication application() {
    return application;
  }

  /** Reads all of its data, and fails for what is damaged or unsafe to unpack. */
  public void verify() throws IOException {
    for (var check : checks().entrySet()) {
      try (var in = stream(check.getKey())) {
        check.getValue().read(in);
      } catch (IOException | IllegalArgumentException e) {
        throw new IOException(
            "%s is refused: %s"
                .formatted(
                    check.getKey(),
                    e instanceof EOFException
                        ? "it is cut off"
                        : PlainText.excerpt(String.valueOf(e.getMessage()))),
            e);
      }
    }
  }

  @SuppressWarnings("JdkObsolete") // SequenceInputStream takes nothing else.
  InputStream stream(String name) {
    var parts = parts(name).stream().map(files::get).iterator();
    // Each is opened in its turn, and takes its buffer along when it ends.
    return new SequenceInputStream(
        new Enumeration<InputStream>() {
          @Override
          public boolean hasMoreElements() {
            return parts.hasNext();
          }

          @Override
          public InputStream nextElement() {
            var part = parts.next();
            return age.read(part.start(), part.length());
          }
        });
  }

  private List<String> parts(String stream) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> Layout.part(stream, number))
        .takeWhile(files::containsKey)
        .toList();
  }

  private Map<String, Check> checks() {
    var checks = new TreeMap<String, Check>();
    for (var agent : application.agents()) {
      Layout.blobsOf(agent)
          .forEach(blob -> checks.put(Layout.blob(blob), in -> requireDigest(in, blob)));
      agent
          .engines()
          .forEach(engine -> checks.put(Layout.dump(agent.name(), engine), unzipped(_ -> {})));
      if (agent.hasVolume()) {
        checks.put(Layout.volume(agent.name()), unzipped(VolumeCheck::require));
      }
    }
    return checks;
  }

  /** The checksum at its end shows a missing part. */
  private static Check unzipped(Check check) {
    return in -> {
      try (var plain = new GZIPInputStream(in, AgePayload.CHUNK_BYTES)) {
        check.read(new BufferedInputStream(plain, AgePayload.CHUNK_BYTES));
        plain.transferTo(OutputStream.nullOutputStream());
      }
    };
  }

  private static void requireDigest(InputStream in, ArchivedBlob blob) throws IOException {
    var hash = Sha256.running();
    long size = in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), hash));
    if (size != blob.sizeBytes()
        || !HexFormat.of().formatHex(hash.digest()).equals(blob.sha256())) {
      throw new IOException("it has another size or digest");
    }
  }

  private byte[] description() throws IOException {
    var span = files.get(Layout.DESCRIPTION);
    if (span == null || span.length() > MAX_DESCRIPTION_BYTES) {
      throw new IOException(
          "it has no %s of at most %d MiB"
              .formatted(Layout.DESCRIPTION, MAX_DESCRIPTION_BYTES >> 20));
    }
    return age.read(span.start(), span.length()).readAllBytes();
  }

  private static ArchivedApplication parse(byte[] json) throws IOException {
    try {
      var tree = Json.PLAIN.readTree(json);
      if (tree.path("version").asInt() > ArchivedApplication.VERSION) {
        throw new IOException(
            "it has version %d of the format: use a newer mandala"
                .formatted(tree.path("version").asInt()));
      }
      ArchivedApplication parsed =
          Json.PLAIN
              .readerFor(ArchivedApplication.class)
              .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
              .readValue(tree);
      long names =
          parsed == null ? 0 : parsed.agents().stream().map(ArchivedAgent::name).distinct().count();
      if (names == 0
          || names > MAX_AGENTS
          || names != parsed.agents().size()
          || parsed.version() < 1
          || !HexId.isValid(String.valueOf(parsed.id()))) {
        throw new IOException(
            "its %s needs a version, an id, and 1 to %d agents with different names"
                .formatted(Layout.DESCRIPTION, MAX_AGENTS));
      }
      return parsed;
    } catch (JsonProcessingException e) {
      // The parser's own message may quote a secret.
      throw new IOException(
          "its %s is not valid%s"
              .formatted(
                  Layout.DESCRIPTION,
                  e.getCause() instanceof TenantError why ? ": " + why.getMessage() : ""));
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
