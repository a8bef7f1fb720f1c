package network.mandala.proxy;

import io.vertx.core.MultiMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The head of a request as a value. That of an answer has an empty method and target. */
public record HttpHead(String method, String target, List<Field> fields) {
  public static final int LARGEST = 64 * 1024;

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

  public static HttpHead of(String method, String target, MultiMap headers) {
    var fields = new ArrayList<Field>();
    headers.forEach((name, value) -> fields.add(new Field(name, value)));
    return new HttpHead(method, target, fields);
  }

  public boolean has(String name) {
    return value(name).isPresent();
  }

  /** The value of the first such line. */
  public Optional<String> value(String name) {
    for (var field : fields) {
      if (field.is(name)) {
        return Optional.of(field.value());
      }
    }
    return Optional.empty();
  }

  public HttpHead withTarget(String other) {
    return new HttpHead(method, other, fields);
  }

  /** Replaces all headers of this name. */
  public HttpHead with(String name, String value) {
    return without(name).plus(name, value);
  }

  /** Adds a header. */
  public HttpHead plus(String name, String value) {
    var others = new ArrayList<>(fields);
    others.add(new Field(name, value));
    return new HttpHead(method, target, others);
  }

  public HttpHead without(String name) {
    return without(field -> field.is(name));
  }

  public HttpHead without(Predicate<Field> unwanted) {
    var others = new ArrayList<>(fields);
    return others.removeIf(unwanted) ? new HttpHead(method, target, others) : this;
  }

  /** Removes hop-by-hop headers, but not those that describe the body or an upgrade. */
  HttpHead endToEnd() {
    var named = new HashSet<>(OF_THE_CONNECTION);
    for (var field : fields) {
      if (field.is("connection")) {
        for (var word : field.value().split(",", -1)) {
          named.add(word.strip().toLowerCase(Locale.ROOT));
        }
      }
    }
    named.removeAll(OF_THE_MESSAGE);
    return without(field -> named.contains(field.name().toLowerCase(Locale.ROOT)));
  }

  /** Whether a second origin may get this request after the first one did not answer. */
  public boolean isRepeatable() {
    return IDEMPOTENT.contains(method) && !hasBody() && !has("upgrade");
  }

  public boolean hasBody() {
    return has("transfer-encoding") || !value("content-length").orElse("0").equals("0");
  }
}
