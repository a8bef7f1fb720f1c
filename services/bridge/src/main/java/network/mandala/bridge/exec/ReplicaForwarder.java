package network.mandala.bridge.exec;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.http.HttpClients;
import network.mandala.identity.Sha256;
import network.mandala.runtime.http.Reply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards requests to the replica that runs a command or an export. Verified input is signed for
 * that replica.
 */
public final class ReplicaForwarder implements AutoCloseable {
  public static final String MAC = "x-mandala-seal";
  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final Duration ANSWER = Duration.ofSeconds(30);
  private static final Duration LIFE = Duration.ofMinutes(1);

  private static final String DISPOSITION = "content-disposition";
  private static final int MAX_ERROR_BYTES = 16 << 10;
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final Logger log = LoggerFactory.getLogger(ReplicaForwarder.class);

  private final SignedTokens signedTokens;
  private final Clock clock;
  private final String own;

  /** Inputs that were passed on to us. */
  private final Cache<String, Boolean> seen =
      Caffeine.newBuilder().expireAfterWrite(LIFE.multipliedBy(2)).build();

  private final HttpClient http = HttpClients.create(CONNECT);

  /**
   * @param port where this replica listens
   */
  public ReplicaForwarder(SignedTokens signedTokens, Clock clock, int port) {
    this.signedTokens = signedTokens;
    this.clock = clock;
    this.own = ownAddress() + ":" + port;
  }

  public String own() {
    return own;
  }

  /** Streams the other replica's response. */
  public InputStream events(String replica, String target) throws IOException {
    var reply = send(HttpRequest.newBuilder(at(replica, target)), BodyHandlers.ofInputStream());
    return reply.statusCode() == OK ? reply.body() : InputStream.nullInputStream();
  }

  /**
   * The other replica's reply, which is cut off if that one's is. Empty if it is gone. Another pod
   * may have its address by now, so the caller must set the content type.
   */
  public Optional<Reply> get(String replica, String target) {
    try {
      var reply = send(HttpRequest.newBuilder(at(replica, target)), BodyHandlers.ofInputStream());
      var headers =
          reply
              .headers()
              .firstValue(DISPOSITION)
              .map(it -> Map.of(DISPOSITION, it))
              .orElse(Map.of());
      if (reply.statusCode() == OK) {
        return Optional.of(new Reply(OK, headers, new byte[0], out -> copy(reply.body(), out)));
      }
      try (var in = reply.body()) {
        return Optional.of(new Reply(reply.statusCode(), headers, in.readNBytes(MAX_ERROR_BYTES)));
      }
    } catch (IOException e) {
      log.warn("another replica does not answer: {}", e.toString());
      return Optional.empty();
    }
  }

  /** Sends each piece as it comes, and closes the source. */
  public static void copy(InputStream source, OutputStream out) throws IOException {
    try (source) {
      var buffer = new byte[16 << 10];
      for (int read = source.read(buffer); read >= 0; read = source.read(buffer)) {
        out.write(buffer, 0, read);
        out.flush();
      }
    }
  }

  /** Passes on an input that is known to be from the command's owner. */
  public Reply input(CommandId id, String target, byte[] body) {
    var content = UUID.randomUUID() + " " + clock.instant().plus(LIFE) + " " + hash(body);
    var request =
        HttpRequest.newBuilder(at(id.replica(), target))
            .header(MAC, signedTokens.seal(purpose(id.text()), content))
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofByteArray(body));
    try {
      var reply = send(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_ERROR_BYTES));
      return new Reply(
          reply.statusCode(), Map.of("content-type", "application/json"), reply.body());
    } catch (IOException e) {
      log.warn("another replica does not answer: {}", e.toString());
      return Reply.error(NOT_FOUND, "The command ended because the replica that ran it stopped");
    }
  }

  /** Whether another replica has verified this input, and it comes for the first time. */
  public boolean isVerified(String command, String seal, byte[] body) {
    return signedTokens
        .open(purpose(command), seal)
        .map(content -> content.split(" "))
        .filter(parts -> clock.instant().isBefore(Instant.parse(parts[1])))
        .filter(parts -> parts[2].equals(hash(body)))
        .filter(parts -> seen.asMap().putIfAbsent(parts[0], true) == null)
        .isPresent();
  }

  private <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body)
      throws IOException {
    try {
      return http.send(request.timeout(ANSWER).build(), body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  private static URI at(String replica, String target) {
    return URI.create("http://" + replica + target);
  }

  private static String purpose(String command) {
    return "exec input " + command;
  }

  private static String hash(byte[] body) {
    return HexFormat.of().formatHex(Sha256.of(body));
  }

  /** The pod's IP address, or loopback if there is none. */
  private static String ownAddress() {
    try {
      var address = InetAddress.getLocalHost().getHostAddress();
      return address.contains(":") ? "[" + address + "]" : address;
    } catch (UnknownHostException e) {
      return "127.0.0.1";
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
