package network.mandala.registry;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import network.mandala.registry.RegistryFault.Kind;

/**
 * One registry, as one user. Every failure is a {@link RegistryFault}. Thread-safe; keeps tokens
 * for as long as it lives.
 *
 * <p>No library fits. jib-core pushes no artifacts, and downloads base layers that could be
 * mounted. oras-java-sdk mounts nothing, reports no progress, bounds no read and adds 16 MB.
 */
public final class RegistryClient implements AutoCloseable {
  private static final int PAGE = 100;
  private static final int MAX_MANIFEST = 4 * 1024 * 1024;
  private static final String MANIFESTS =
      String.join(
          ", ", Manifest.IMAGE, Manifest.INDEX, Manifest.DOCKER_IMAGE, Manifest.DOCKER_INDEX);

  private final RegistryHttp wire;
  private final PushedBlobs pushed = new PushedBlobs();

  public RegistryClient(String host, Credentials credentials, Transport transport) {
    this(host, credentials, transport, RegistryHttp.usualTrust());
  }

  /**
   * As above.
   *
   * @param trust which servers are believed, where it speaks TLS
   */
  public RegistryClient(
      String host, Credentials credentials, Transport transport, SSLContext trust) {
    wire = new RegistryHttp(host, credentials, transport, trust);
  }

  /** For a server whose own client tries again: a {@link PushPause} is not waited for. */
  public RegistryClient failWhilePaused() {
    wire.failWhilePaused();
    return this;
  }

  /** Whether {@code repository} has the blob already. */
  public boolean hasBlob(String repository, Digest digest) {
    var answer = wire.send(pullFrom(repository), request(blobPath(repository, digest)).HEAD());
    RegistryHttp.close(answer);
    if (answer.statusCode() != 200 && answer.statusCode() != 404) {
      throw wire.unexpected("look for a blob in " + repository, answer);
    }
    return answer.statusCode() == 200;
  }

  /** Uploads a file as a blob, unless the repository has it already. */
  public void pushBlob(String repository, Digest digest, Path file, Progress progress) {
    try {
      pushBlob(repository, digest, Files.size(file), () -> open(file), progress);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Uploads bytes as a blob, unless the repository has them already. */
  public Digest pushBlob(String repository, byte[] content) {
    var digest = Digest.of(content);
    pushBlob(
        repository,
        digest,
        content.length,
        () -> new ByteArrayInputStream(content),
        Progress.SILENT);
    return digest;
  }

  /**
   * As above, of bytes that are made while they are sent.
   *
   * @param size how many there are
   * @param content opened again for each attempt
   */
  public void pushBlob(
      String repository,
      Digest digest,
      long size,
      Supplier<InputStream> content,
      Progress progress) {
    if (!hasBlob(repository, digest)) {
      new BlobUpload(wire, pushTo(repository), repository, size, progress).send(digest, content);
    }
    pushed.remember(
        repository, digest, () -> pushBlob(repository, digest, size, content, Progress.SILENT));
    progress.moved(size, size);
  }

  /**
   * Makes a blob of another repository of this registry appear in {@code repository}, without
   * moving a byte.
   *
   * @return false when the registry will not: the blob must then be uploaded
   */
  public boolean mountBlob(String repository, String from, Digest digest) {
    String path =
        "/v2/"
            + repository
            + "/blobs/uploads/?mount="
            + RegistryHttp.encode(digest.value())
            + "&from="
            + RegistryHttp.encode(from);
    String purpose = pushTo(repository) + " from " + from;
    var answer = wire.send(purpose, request(path).POST(BodyPublishers.noBody()));
    RegistryHttp.close(answer);
    // On 202 it has opened an ordinary upload instead. Cancelling it takes the right to delete,
    // which a build does not have: the
    // registry forgets unfinished uploads by itself.
    if (answer.statusCode() != 201 && answer.statusCode() != 202) {
      throw wire.unexpected("mount a blob from " + from + " in " + repository, answer);
    }
    return answer.statusCode() == 201;
  }

  /** The manifest that {@code reference} names by tag or digest; a digest is checked. */
  public Manifest manifest(Reference reference) {
    return manifest(reference, _ -> {});
  }

  /** As above; {@code content} receives its bytes exactly as they are stored. */
  public Manifest manifest(Reference reference, Consumer<byte[]> content) {
    var request =
        request("/v2/" + reference.repository() + "/manifests/" + reference.selector())
            .setHeader("Accept", MANIFESTS);
    var answer = wire.send(pullFrom(reference.repository()), request.GET());
    if (answer.statusCode() != 200) {
      throw missingOr("read the manifest of " + reference, reference.toString(), answer);
    }
    byte[] bytes = wire.body(answer, MAX_MANIFEST, "the manifest of " + reference);
    var digest = Digest.of(bytes);
    if (reference.isPinned() && !reference.selector().equals(digest.value())) {
      throw corrupt(reference.toString(), digest);
    }
    String mediaType = answer.headers().firstValue("Content-Type").orElse("");
    content.accept(bytes);
    return new Manifest(digest, bytes.length, mediaType, wire.json(bytes));
  }

  /** The names of all repositories. */
  public List<String> repositories() {
    return list("list repositories", "/v2/_catalog", "?n=" + PAGE, "repositories");
  }

  /**
   * The tags of a repository; none if it does not exist. It asks for all at once, because on S3
   * Distribution 3 skips {@code v1} after a page that ends with {@code v1.1}.
   */
  public List<String> tags(String repository) {
    return list(pullFrom(repository), "/v2/" + repository + "/tags/list", "", "tags");
  }

  /** Reads all pages. A registry sends a Link header as long as there is another one. */
  private List<String> list(String purpose, String path, String firstQuery, String member) {
    var names = new ArrayList<String>();
    var query = firstQuery;
    while (true) {
      var answer = wire.send(purpose, request(path + query).GET());
      if (answer.statusCode() == 404 && member.equals("tags")) {
        RegistryHttp.close(answer);
        return names;
      }
      if (answer.statusCode() != 200) {
        throw wire.unexpected(purpose, answer);
      }
      var page = wire.json(wire.body(answer, MAX_MANIFEST, "the list of " + member)).path(member);
      page.forEach(name -> names.add(name.asText()));
      if (page.isEmpty() || answer.headers().firstValue("Link").isEmpty()) {
        return names;
      }
      query = "?n=" + PAGE + "&last=" + RegistryHttp.encode(names.getLast());
    }
  }

  /** Stores a manifest under a tag or its digest. */
  public Digest pushManifest(Reference reference, String mediaType, byte[] content) {
    putManifest(reference, mediaType, content);
    return Digest.of(content);
  }

  /**
   * Stores a manifest that has a subject.
   *
   * @return whether the registry lists it among the subject's referrers by itself
   */
  boolean pushReferrer(Reference reference, byte[] content) {
    return putManifest(reference, Manifest.IMAGE, content)
        .headers()
        .firstValue("OCI-Subject")
        .isPresent();
  }

  /** The index of a manifest's referrers; empty if the registry keeps none by itself. */
  Optional<JsonNode> findReferrers(String repository, Digest subject) {
    var request = request("/v2/" + repository + "/referrers/" + subject.value());
    var answer = wire.send(pullFrom(repository), request.GET());
    if (answer.statusCode() == 404) {
      RegistryHttp.close(answer);
      return Optional.empty();
    }
    if (answer.statusCode() != 200) {
      throw wire.unexpected("list the referrers of " + subject, answer);
    }
    return Optional.of(wire.json(wire.body(answer, MAX_MANIFEST, "the list of referrers")));
  }

  private HttpResponse<InputStream> putManifest(
      Reference reference, String mediaType, byte[] content) {
    var digest = Digest.of(content);
    String selector = reference.selector().isEmpty() ? digest.value() : reference.selector();
    var request =
        request("/v2/" + reference.repository() + "/manifests/" + selector)
            .setHeader("Content-Type", mediaType)
            .PUT(BodyPublishers.ofByteArray(content));
    var answer = wire.send(pushTo(reference.repository()), request);
    if (answer.statusCode() == 400
        && pushed.pushMissing(reference.repository(), content, this::hasBlob)) {
      RegistryHttp.close(answer);
      answer = wire.send(pushTo(reference.repository()), request);
    }
    if (answer.statusCode() != 201) {
      throw wire.unexpected("store the manifest of " + reference, answer);
    }
    RegistryHttp.close(answer);
    return answer;
  }

  /**
   * Writes a blob to {@code file}; fails as soon as it exceeds {@code maxBytes}, and when its
   * digest is another.
   */
  public void pullBlob(
      String repository, Digest digest, Path file, long maxBytes, Progress progress) {
    pullBlob(repository, digest, () -> Files.newOutputStream(file), maxBytes, progress);
  }

  /** At most {@code length} bytes of a blob. The caller checks the digest of the whole. */
  public byte[] readBlob(String repository, Digest digest, long offset, int length) {
    String what = repository + "@" + digest;
    var request =
        request(blobPath(repository, digest))
            .setHeader("Range", "bytes=" + offset + "-" + (offset + length - 1));
    var answer = wire.send(pullFrom(repository), request.GET());
    if (answer.statusCode() != 206 && !(answer.statusCode() == 200 && offset == 0)) {
      throw missingOr("read a part of " + what, what, answer);
    }
    return wire.body(answer, length, "a part of " + what);
  }

  /** Opens where a blob goes, once the registry has answered. */
  public interface Sink {
    OutputStream open() throws IOException;
  }

  /** As above, to a stream that it closes. */
  public void pullBlob(
      String repository, Digest digest, Sink sink, long maxBytes, Progress progress) {
    String what = repository + "@" + digest;
    var answer = wire.send(pullFrom(repository), request(blobPath(repository, digest)).GET());
    if (answer.statusCode() != 200) {
      throw missingOr("read " + what, what, answer);
    }
    long announced = answer.headers().firstValueAsLong("Content-Length").orElse(-1);
    var hash = Digest.sha256();
    try (var in = answer.body();
        var guard = new StallGuard(in, RegistryHttp.PATIENCE);
        var out = sink.open()) {
      byte[] buffer = new byte[64 * 1024];
      long done = 0;
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        done += read;
        if (done > maxBytes) {
          throw new RegistryFault(Kind.TOO_LARGE, what + " is larger than " + maxBytes + " bytes");
        }
        guard.moved();
        hash.update(buffer, 0, read);
        out.write(buffer, 0, read);
        progress.moved(done, announced < 0 ? maxBytes : announced);
      }
    } catch (IOException e) {
      throw wire.unavailable(wire.uri("").getAuthority(), "send " + what, e);
    }
    var actual = Digest.of(hash);
    if (!actual.equals(digest)) {
      throw corrupt(what, actual);
    }
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(wire.uri(path)).timeout(RegistryHttp.SHORT);
  }

  private static String blobPath(String repository, Digest digest) {
    return "/v2/" + repository + "/blobs/" + digest;
  }

  private static String pushTo(String repository) {
    return "push to " + repository;
  }

  private static String pullFrom(String repository) {
    return "pull from " + repository;
  }

  private RegistryFault missingOr(String what, String missing, HttpResponse<InputStream> answer) {
    if (answer.statusCode() == 404) {
      RegistryHttp.close(answer);
      return new RegistryFault(Kind.NOT_FOUND, missing + " is not in the registry");
    }
    return wire.unexpected(what, answer);
  }

  private static RegistryFault corrupt(String what, Digest actual) {
    return new RegistryFault(
        Kind.CORRUPT, what + " came with other content: its digest is " + actual);
  }

  private static InputStream open(Path file) {
    try {
      return Files.newInputStream(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    wire.close();
  }
}
