package network.mandala.inference.relay;

import java.net.IDN;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Normalizes relay URLs as the WHATWG URL standard does. */
final class RelayUrl {
  private static final Pattern SCHEME = Pattern.compile("(?i)([a-z][a-z0-9+.-]*)://(.*)");
  private static final int MAX_LENGTH = 300;

  private RelayUrl() {}

  /** Empty if the URL has no host, another scheme or user information. */
  static Optional<String> normal(String text) {
    var given = text.strip();
    if (given.isEmpty() || given.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    var parts = SCHEME.matcher(given);
    var scheme = parts.matches() ? parts.group(1).toLowerCase(Locale.ROOT) : "wss";
    var rest = parts.matches() ? parts.group(2) : given;
    return switch (scheme) {
      case "ws", "http" -> normal("ws", 80, rest);
      case "wss", "https" -> normal("wss", 443, rest);
      default -> Optional.empty();
    };
  }

  private static Optional<String> normal(String scheme, int defaultPort, String rest) {
    int end = rest.indexOf('/');
    int query = rest.indexOf('?');
    int cut = end < 0 || (query >= 0 && query < end) ? query : end;
    var authority = cut < 0 ? rest : rest.substring(0, cut);
    var path = cut < 0 ? "/" : rest.substring(cut);
    try {
      int colon = authority.startsWith("[") ? authority.indexOf("]:") + 1 : authority.indexOf(':');
      var host = colon > 0 ? authority.substring(0, colon) : authority;
      var ascii = host.startsWith("[") ? host : IDN.toASCII(host);
      var port = colon > 0 ? authority.substring(colon) : "";
      var uri = new URI(scheme + "://" + ascii + port + (path.startsWith("?") ? "/" + path : path));
      if (uri.getHost() == null
          || uri.getRawUserInfo() != null
          || uri.getRawFragment() != null
          || uri.getPort() > 0xffff) {
        return Optional.empty();
      }
      boolean usual = uri.getPort() < 0 || uri.getPort() == defaultPort;
      return Optional.of(
          scheme
              + "://"
              + uri.getHost().toLowerCase(Locale.ROOT)
              + (usual ? "" : ":" + uri.getPort())
              + uri.normalize().getRawPath()
              + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()));
    } catch (URISyntaxException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
