package network.mandala.registry.download;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Duration;
import network.mandala.registry.Digest;
import network.mandala.registry.Progress;
import network.mandala.registry.StallGuard;
import network.mandala.registry.download.DownloadFault.Kind;

/** One file on its way from the web. A transfer that breaks goes on where it broke. */
final class Download {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int BUFFER = 1 << 18;

  /** In a row, without a byte more than before. */
  private static final int ATTEMPTS = 5;

  private final HttpClient http;
  private final Duration pause;
  private final WebFile from;
  private final FileChannel to;
  private final long maxBytes;
  private final Progress progress;
  private final MessageDigest hash = Digest.sha256();
  private long done;

  private Download(
      HttpClient http,
      Duration pause,
      WebFile from,
      FileChannel to,
      long maxBytes,
      Progress progress) {
    this.http = http;
    this.pause = pause;
    this.from = from;
    this.to = to;
    this.maxBytes = maxBytes;
    this.progress = progress;
  }

  /** The transfer broke, or the server says "later". */
  private static final class Broken extends Exception {
    private static final long serialVersionUID = 1;

    Broken(String why) {
      super(why);
    }

    Broken(IOException e) {
      super(e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage());
    }
  }

  /**
   * Writes a file that is at {@code from}.
   *
   * @param http follows redirects to https alone
   * @param pause before the second attempt; a little longer before each after it
   * @return its digest
   * @throws DownloadFault when it does not come
   * @throws IOException when it cannot be written
   */
  static Digest run(
      HttpClient http, Duration pause, WebFile from, Path to, long maxBytes, Progress progress)
      throws IOException {
    try (var file =
        FileChannel.open(
            to,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      return new Download(http, pause, from, file, maxBytes, progress).run();
    }
  }

  private Digest run() throws IOException {
    long furthest = 0;
    for (int attempt = 1; ; attempt++) {
      try {
        attempt();
        return Digest.of(hash);
      } catch (Broken e) {
        if (done > furthest) {
          furthest = done;
          attempt = 1;
        }
        if (attempt == ATTEMPTS) {
          throw new DownloadFault(
              Kind.UNAVAILABLE, "%s cannot be downloaded (%s)".formatted(from, e.getMessage()));
        }
        await(pause.multipliedBy(attempt));
      }
    }
  }

  private void attempt() throws IOException, Broken {
    var request = HttpRequest.newBuilder(from.address()).timeout(PATIENCE).GET();
    if (done > 0) {
      request.setHeader("Range", "bytes=" + done + "-");
    }
    var answer = send(request.build());
    try (var in = answer.body();
        var guard = new StallGuard(in, PATIENCE)) {
      accept(answer);
      long rest = answer.headers().firstValueAsLong("Content-Length").orElse(-1);
      requireSize(done + rest);
      receive(in, guard, rest < 0 ? maxBytes : done + rest);
    }
  }

  private HttpResponse<InputStream> send(HttpRequest request) throws Broken {
    try {
      return http.send(request, BodyHandlers.ofInputStream());
    } catch (IOException e) {
      throw new Broken(e);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private void await(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private DownloadFault interrupted() {
    Thread.currentThread().interrupt();
    return new DownloadFault(
        Kind.UNAVAILABLE, "%s cannot be downloaded: interrupted".formatted(from));
  }

  /** Afterwards the body is what comes after the bytes that are there. */
  private void accept(HttpResponse<?> answer) throws IOException, Broken {
    int status = answer.statusCode();
    if (status == 206 && isRest(answer)) {
      return;
    }
    if (status == 429 || status >= 500) {
      throw new Broken("it answered " + status);
    }
    if (done > 0) {
      // The server sends the whole again, or has another file by now.
      hash.reset();
      to.truncate(0);
      done = 0;
      if (status != 200) {
        throw new Broken("it answered " + status);
      }
    }
    if (status != 200) {
      throw DownloadFault.refused(from, status);
    }
  }

  private boolean isRest(HttpResponse<?> answer) {
    return answer
        .headers()
        .firstValue("Content-Range")
        .filter(range -> range.startsWith("bytes " + done + "-"))
        .isPresent();
  }

  private void receive(InputStream in, StallGuard guard, long total) throws IOException, Broken {
    var buffer = new byte[BUFFER];
    for (int read = read(in, buffer); read >= 0; read = read(in, buffer)) {
      requireSize(done + read);
      guard.moved();
      hash.update(buffer, 0, read);
      for (var rest = ByteBuffer.wrap(buffer, 0, read); rest.hasRemaining(); ) {
        to.write(rest);
      }
      done += read;
      progress.moved(done, total);
    }
  }

  private static int read(InputStream in, byte[] buffer) throws Broken {
    try {
      return in.read(buffer);
    } catch (IOException e) {
      throw new Broken(e);
    }
  }

  private void requireSize(long bytes) {
    if (bytes > maxBytes) {
      throw new DownloadFault(
          Kind.TOO_LARGE, "%s is larger than %d bytes".formatted(from, maxBytes));
    }
  }
}
