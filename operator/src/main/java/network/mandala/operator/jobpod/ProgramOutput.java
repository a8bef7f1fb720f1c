package network.mandala.operator.jobpod;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import network.mandala.http.HttpClients;
import network.mandala.identity.Sha256;

/**
 * Fetches programs' output from their pods. Thread-safe.
 *
 * <p>A program writes its result to a file, because standard output would end up in the node's
 * logs.
 */
public final class ProgramOutput implements AutoCloseable {

  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final int BUFFER = 1 << 16;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final int maxTextBytes;
  private final HttpClient http = HttpClients.create(Duration.ofSeconds(5));

  /** The program left no output file. */
  public static final class Missing extends Exception {
    private static final long serialVersionUID = 1;

    Missing() {
      super(
          "The program succeeded but left no world-readable file at $MANDALA_OUTPUT. Fix the program and create a new job.");
    }
  }

  /**
   * @param maxTextBytes in bytes
   */
  public ProgramOutput(int maxTextBytes) {
    this.maxTextBytes = maxTextBytes;
  }

  /** Hashes the whole output, but keeps only short text in memory. */
  public ProgramResult read(ProgramState.Ended program) throws IOException, Missing {
    var digest = Sha256.running();
    try (var body = open(program)) {
      var start = body.readNBytes(maxTextBytes + 1);
      digest.update(start);
      long size = start.length;
      var buffer = new byte[BUFFER];
      for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
        digest.update(buffer, 0, read);
        size += read;
      }
      return new ProgramResult(
          HexFormat.of().formatHex(digest.digest()),
          size,
          size > maxTextBytes ? null : text(start));
    }
  }

  /** Streams the output. */
  public InputStream open(ProgramState.Ended program) throws IOException, Missing {
    var host = program.address().contains(":") ? "[" + program.address() + "]" : program.address();
    var request =
        HttpRequest.newBuilder(
                URI.create("http://%s:%d/%s".formatted(host, ProgramJob.PORT, ProgramJob.ANSWER)))
            .timeout(TIMEOUT)
            .build();
    try {
      var response = http.send(request, BodyHandlers.ofInputStream());
      if (response.statusCode() == OK) {
        return response.body();
      }
      response.body().close();
      if (response.statusCode() == NOT_FOUND) {
        throw new Missing();
      }
      throw new IOException("status " + response.statusCode());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private static String text(byte[] answer) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(answer)).toString();
    } catch (CharacterCodingException e) {
      return null;
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
