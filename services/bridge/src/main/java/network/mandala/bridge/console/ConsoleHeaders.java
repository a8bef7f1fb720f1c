package network.mandala.bridge.console;

import java.util.Map;
import network.mandala.runtime.http.Reply;

/** The policies that keep other origins and injected markup from a session's token. */
final class ConsoleHeaders {
  /** Where BRC-100 wallets listen on the visitor's machine. */
  private static final String WALLETS =
      "http://localhost:3301 http://localhost:3321 https://localhost:2121";

  private static final String ANY_PAGE =
      "default-src 'none'; script-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'; ";

  private static final Map<String, String> ISOLATION =
      Map.of(
          "cross-origin-opener-policy", "same-origin",
          "cross-origin-resource-policy", "same-origin",
          "origin-agent-cluster", "?1",
          "referrer-policy", "same-origin",
          "x-content-type-options", "nosniff");

  private ConsoleHeaders() {}

  static Reply ofPage(Reply reply) {
    return with(
        reply,
        ANY_PAGE
            + "style-src 'self'; connect-src 'self' %s; frame-src 'self'; frame-ancestors 'none'"
                .formatted(WALLETS));
  }

  /** xterm.js injects styles. The page that frames it makes all requests. */
  static Reply ofTerminal(Reply reply) {
    return with(reply, ANY_PAGE + "style-src 'self' 'unsafe-inline'; frame-ancestors 'self'");
  }

  /** For what is no page. A tenant's download that is opened as one runs nothing. */
  static Reply ofData(Reply reply) {
    return with(reply, "default-src 'none'; frame-ancestors 'none'; sandbox")
        .with("cache-control", reply.headers().getOrDefault("cache-control", "no-store"));
  }

  private static Reply with(Reply reply, String policy) {
    return reply.with(ISOLATION).with("content-security-policy", policy);
  }
}
