package network.mandala.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The start line and headers of an HTTP/1.1 message, plus any bytes read past them. Bodies are not
 * parsed: each connection carries one exchange, so closing it ends the message.
 *
 * @param start the request line or the status line
 * @param fields header lines, in their order
 */
public record HttpHead(String start, List<Field> fields, byte[] rest) {

  public static final int LARGEST = 64 * 1024;

  private static final int FIRST_READ = 4096;

  /** Longer than ingress controllers keep an unused connection: Traefik 90 s, nginx 60 s. */
  private static final Duration MAX_UNUSED = Duration.ofMinutes(2);

  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  /** RFC 9110, 9.2.2. */
  private static final Set<String> IDEMPOTENT =
      Set.of("GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE");

  /** Hop-by-hop headers: RFC 9110, 7.6.1. */
  private static final Set<String> OF_THE_CONNECTION =
      Set.of("connection", "keep-alive", "proxy-connection");

  /** Headers that a sender may not declare hop-by-hop, because they define the message. */
  private static final Set<String> OF_THE_MESSAGE =
      Set.of("host", "content-length", "transfer-encoding", "trailer", "upgrade");

  /** A line of a head; the name is as it was written. */
  public record Field(String name, String value) {
    public boolean is(String other) {
      return name.equalsIgnoreCase(other);
    }
  }

  /** It is not HTTP/1.1, or could be read in two ways. */
  public static final class Malformed extends IOException {
    private static final long serialVersionUID = 1;

    public Malformed(String message) {
      super(message);
    }
  }

  /**
   * Waits for a request. An ingress controller may open a connection long before it uses it, and
   * would take anything written meanwhile for the answer to the request that it sends then.
   *
   * @return empty when the connection was never used
   * @throws SocketTimeoutException when a request begins and does not go on
   */
  public static Optional<HttpHead> readRequest(Socket downstream) throws IOException {
    int first;
    try {
      downstream.setSoTimeout((int) MAX_UNUSED.toMillis());
      first = downstream.getInputStream().read();
    } catch (SocketTimeoutException e) {
      return Optional.empty();
    }
    downstream.setSoTimeout((int) MAX_PAUSE.toMillis());
    return first < 0
        ? Optional.empty()
        : read(new byte[] {(byte) first}, downstream.getInputStream());
  }

  /**
   * Reads up to the empty line.
   *
   * @return empty when the other side ended the connection before a first byte
   */
  public static Optional<HttpHead> read(InputStream in) throws IOException {
    return read(new byte[0], in);
  }

  /** As {@link #read}, of a message whose first bytes were read already. */
  public static Optional<HttpHead> read(byte[] before, InputStream in) throws IOException {
    var bytes = Arrays.copyOf(before, Math.max(FIRST_READ, before.length));
    int count = before.length;
    int end = endOfHead(bytes, 0, count);
    while (end < 0) {
      if (count >= LARGEST) {
        throw new Malformed("the headers are larger than " + LARGEST + " bytes");
      }
      if (count == bytes.length) {
        bytes = Arrays.copyOf(bytes, Math.min(LARGEST, 2 * count));
      }
      int more = in.read(bytes, count, bytes.length - count);
      if (more < 0) {
        if (count == 0) {
          return Optional.empty();
        }
        throw new Malformed("the connection closed before the end of the headers");
      }
      end = endOfHead(bytes, Math.max(0, count - 3), count + more);
      count += more;
    }
    var head = new String(bytes, 0, end, StandardCharsets.ISO_8859_1);
    return Optional.of(parse(head, Arrays.copyOfRange(bytes, end + 4, count)));
  }

  private static int endOfHead(byte[] bytes, int from, int to) {
    for (int i = from; i + 3 < to; i++) {
      if (bytes[i] == '\r'
          && bytes[i + 1] == '\n'
          && bytes[i + 2] == '\r'
          && bytes[i + 3] == '\n') {
        return i;
      }
    }
    return -1;
  }

  private static HttpHead parse(String head, byte[] rest) throws Malformed {
    var lines = head.split("\r\n", -1);
    var fields = new ArrayList<Field>();
    for (int i = 1; i < lines.length; i++) {
      int colon = lines[i].indexOf(':');
      var name = colon < 0 ? "" : lines[i].substring(0, colon);
      if (!name.matches("[!#$%&'*+.^_`|~0-9A-Za-z-]+")) {
        throw new Malformed("a header line has no valid name");
      }
      var value = lines[i].substring(colon + 1).strip();
      if (value.chars().anyMatch(c -> c == '\r' || c == '\n' || c == 0)) {
        throw new Malformed("a header has a forbidden character");
      }
      fields.add(new Field(name, value));
    }
    if (lines[0].chars().anyMatch(c -> c < ' ')) {
      throw new Malformed("the first line has a forbidden character");
    }
    return new HttpHead(lines[0], List.copyOf(fields), rest);
  }

  /** The host that a request is for, in lowercase and without a port. */
  public String host() throws Malformed {
    if (!start.matches("[A-Z]+ \\S+ HTTP/1\\.[01]")) {
      throw new Malformed("not an HTTP/1.1 request");
    }
    var hosts = fields.stream().filter(field -> field.is("host")).toList();
    if (hosts.size() != 1) {
      throw new Malformed("a request must have exactly one Host header");
    }
    var lengths = fields.stream().filter(field -> field.is("content-length")).count();
    if (lengths > 1 || (lengths == 1 && has("transfer-encoding"))) {
      throw new Malformed("the request has conflicting length headers");
    }
    var host = hosts.getFirst().value().toLowerCase(Locale.ROOT);
    int colon = host.indexOf(':');
    return colon < 0 ? host : host.substring(0, colon);
  }

  /** The status of an answer. */
  public int status() throws Malformed {
    if (!start.matches("HTTP/1\\.[01] [1-9][0-9]{2}( .*)?")) {
      throw new Malformed("not an HTTP/1.1 response");
    }
    return Integer.parseInt(start.substring(9, 12));
  }

  public boolean has(String name) {
    return fields.stream().anyMatch(field -> field.is(name));
  }

  /** The value of the first such line. */
  public Optional<String> value(String name) {
    return fields.stream().filter(field -> field.is(name)).map(Field::value).findFirst();
  }

  /** The same message with another first line. */
  public HttpHead withStart(String other) {
    return new HttpHead(other, fields, rest);
  }

  /** Replaces all headers of this name. */
  public HttpHead with(String name, String value) {
    return without(name).plus(name, value);
  }

  /** Adds a header. */
  public HttpHead plus(String name, String value) {
    var others = new ArrayList<>(fields);
    others.add(new Field(name, value));
    return new HttpHead(start, List.copyOf(others), rest);
  }

  public HttpHead without(String name) {
    return new HttpHead(start, fields.stream().filter(field -> !field.is(name)).toList(), rest);
  }

  /**
   * Removes hop-by-hop headers (RFC 9110, 7.6.1). Framing headers stay, because the body is relayed
   * unchanged.
   */
  public HttpHead endToEnd() {
    var named =
        fields.stream()
            .filter(field -> field.is("connection"))
            .flatMap(field -> Arrays.stream(field.value().split(",")))
            .map(word -> word.strip().toLowerCase(Locale.ROOT))
            .filter(word -> !OF_THE_MESSAGE.contains(word))
            .collect(Collectors.toSet());
    return new HttpHead(
        start,
        fields.stream()
            .filter(
                field -> {
                  var name = field.name().toLowerCase(Locale.ROOT);
                  return !OF_THE_CONNECTION.contains(name) && !named.contains(name);
                })
            .toList(),
        rest);
  }

  /** Whether a second pod may get this request after the first one did not answer. */
  public boolean isRepeatable() {
    return IDEMPOTENT.contains(start.substring(0, start.indexOf(' ')))
        && !has("transfer-encoding")
        && !asksForUpgrade()
        && value("content-length").orElse("0").equals("0");
  }

  /** Whether it asks for another protocol on the same connection, such as WebSockets. */
  public boolean asksForUpgrade() {
    return has("upgrade")
        && fields.stream()
            .filter(field -> field.is("connection"))
            .anyMatch(field -> field.value().toLowerCase(Locale.ROOT).contains("upgrade"));
  }

  /** Serialized with Connection: close. */
  public byte[] closing() {
    return bytes("close");
  }

  /** Serialized for a protocol upgrade. */
  public byte[] upgrading() {
    return bytes("Upgrade");
  }

  private byte[] bytes(String connection) {
    var text = new StringBuilder(start).append("\r\n");
    fields.stream()
        .filter(field -> !OF_THE_CONNECTION.contains(field.name().toLowerCase(Locale.ROOT)))
        .forEach(
            field -> text.append(field.name()).append(": ").append(field.value()).append("\r\n"));
    return text.append("Connection: ")
        .append(connection)
        .append("\r\n\r\n")
        .toString()
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Serialized unchanged, for an interim (1xx) response. */
  public byte[] unchanged() {
    var text = new StringBuilder(start).append("\r\n");
    fields.forEach(
        field -> text.append(field.name()).append(": ").append(field.value()).append("\r\n"));
    return text.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
  }
}
