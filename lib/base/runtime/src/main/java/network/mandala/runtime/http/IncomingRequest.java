package network.mandala.runtime.http;

import java.util.Map;
import java.util.Optional;

/**
 * A request exactly as it was sent.
 *
 * @param method uppercase
 * @param path percent-encoded, without the query
 * @param search with its question mark, percent-encoded; empty if there is none
 * @param headers by lowercase name; of those that came twice none is here, see {@link #repeated}
 * @param repeated names of headers that came more than once
 * @param remoteAddress of the peer
 */
public record IncomingRequest(
    String method,
    String path,
    String search,
    Map<String, String> headers,
    java.util.Set<String> repeated,
    Body body,
    String remoteAddress) {

  /** By lowercase name. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }
}
