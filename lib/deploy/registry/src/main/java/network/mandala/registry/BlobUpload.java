package network.mandala.registry;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.function.Supplier;
import network.mandala.registry.RegistryFault.Kind;

/**
 * The upload of one blob. A large one goes in chunks, because an ingress limits the time of each
 * request: Traefik to 60 seconds by default.
 *
 * @param purpose as in {@link RegistryHttp#send}
 */
record BlobUpload(
    RegistryHttp wire, String purpose, String repository, long size, Progress progress) {

  /**
   * The part size of the registry's S3 driver. Another size could leave it a part below 5 MiB, and
   * it would then copy the whole upload at each chunk. A chunk needs 1.4 Mbit/s to arrive within
   * Traefik's default read timeout of 60 seconds.
   */
  private static final long CHUNK_BYTES = 10 << 20;

  /** The slowest upload that is still waited for. */
  private static final long SLOWEST_BYTES_PER_SECOND = 64 * 1024;

  void send(Digest digest, Supplier<InputStream> content) {
    var start =
        HttpRequest.newBuilder(wire.uri("/v2/" + repository + "/blobs/uploads/"))
            .timeout(RegistryHttp.SHORT)
            .POST(BodyPublishers.noBody());
    var location = location(exchange(start, 202, "start an upload to "));
    boolean chunked = takesChunks(location);
    try (var chunks = new BlobChunks(content, size)) {
      long offset = 0;
      for (; chunked && size - offset > CHUNK_BYTES; offset += CHUNK_BYTES) {
        var chunk =
            request(location, CHUNK_BYTES)
                .setHeader("Content-Range", offset + "-" + (offset + CHUNK_BYTES - 1))
                .method("PATCH", body(chunks, offset, CHUNK_BYTES));
        location = location(exchange(chunk, 202, "store a part of a blob in "));
      }
      // The registry may move the whole blob before it answers.
      var last =
          request(withDigest(location, digest), size).PUT(body(chunks, offset, size - offset));
      exchange(last, 201, "store a blob in ");
    }
  }

  /**
   * An installation's registry is always CNCF distribution, which puts this parameter into an
   * upload's address. Others announce nothing, and some refuse chunks: Google's all of them, and
   * GitHub's those above 4 MiB.
   */
  private static boolean takesChunks(URI location) {
    return location.getRawQuery() != null && location.getRawQuery().contains("_state=");
  }

  private static HttpRequest.Builder request(URI uri, long bytes) {
    Duration timeout = RegistryHttp.SHORT.plusSeconds(bytes / SLOWEST_BYTES_PER_SECOND);
    return HttpRequest.newBuilder(uri)
        .timeout(timeout)
        .setHeader("Content-Type", "application/octet-stream");
  }

  private BodyPublisher body(BlobChunks chunks, long offset, long length) {
    if (length == 0) {
      return BodyPublishers.noBody();
    }
    Progress ofBlob = (done, _) -> progress.moved(offset + done, size);
    return BodyPublishers.fromPublisher(
        BodyPublishers.ofInputStream(
            () -> new CountedStream(chunks.open(offset, length), length, ofBlob)),
        length);
  }

  private HttpResponse<?> exchange(HttpRequest.Builder request, int status, String what) {
    var answer = wire.send(purpose, request);
    if (answer.statusCode() != status) {
      throw wire.unexpected(what + repository, answer);
    }
    RegistryHttp.close(answer);
    return answer;
  }

  private static URI location(HttpResponse<?> answer) {
    String location = answer.headers().firstValue("Location").orElse("");
    URI uri = answer.uri().resolve(location);
    if (location.isEmpty() || !uri.getScheme().equals(answer.uri().getScheme())) {
      throw new RegistryFault(
          Kind.UNEXPECTED,
          "registry %s wants the upload at \"%s\", which is refused"
              .formatted(answer.uri().getAuthority(), location));
    }
    return uri;
  }

  private static URI withDigest(URI location, Digest digest) {
    String separator = location.getRawQuery() == null ? "?" : "&";
    return URI.create(location + separator + "digest=" + RegistryHttp.encode(digest.value()));
  }
}
