package network.mandala.activator;

import java.util.LinkedHashMap;
import java.util.Locale;
import network.mandala.http.Json;
import network.mandala.proxy.ErrorResponse;

/**
 * The 402 response, as HTML or JSON. All foreign text is escaped.
 *
 * <p>The page is public, so it omits the balance.
 */
final class PaymentPage {
  private static final String HAPPENED =
      "This project has used up its balance and is suspended. Its data is kept.";
  private static final String REMEDY = "It resumes a few seconds after its owner tops it up.";

  private PaymentPage() {}

  static ErrorResponse answer(String acceptHeader, Unpaid unpaid) {
    boolean json = wantsJson(acceptHeader);
    return ErrorResponse.of(402, (json ? json(unpaid) : html(unpaid)).stripTrailing())
        .with("Content-Type", json ? "application/problem+json" : "text/html; charset=utf-8")
        .with("Cache-Control", "no-store")
        .with("Vary", "Accept")
        .with(
            "Content-Security-Policy",
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'")
        .with("Referrer-Policy", "no-referrer");
  }

  /** Whether the client accepts JSON but not HTML. */
  static boolean wantsJson(String acceptHeader) {
    var accepted = acceptHeader.toLowerCase(Locale.ROOT);
    return (accepted.contains("application/json") || accepted.contains("application/problem+json"))
        && !accepted.contains("text/html");
  }

  private static String html(Unpaid unpaid) {
    if (unpaid.isLimitReached()) {
      return LimitPage.html(escape(unpaid.project()));
    }
    var words = new StringBuilder();
    words.append("<p>").append(HAPPENED).append("</p>\n<p>").append(REMEDY).append("</p>\n");
    if (unpaid.hasAddress()) {
      words.append(deposit(unpaid));
    } else if (unpaid.takesPlayMoney() && !unpaid.command().isEmpty()) {
      words.append(
          "<p>This local cluster takes only play money. A member pays with <code>%s --play-money 1000000</code></p>\n"
              .formatted(escape(unpaid.command())));
    }
    if (!unpaid.topUpText().isEmpty()) {
      words.append("<p>").append(escape(unpaid.topUpText())).append("</p>\n");
    }
    if (unpaid.hasLink()) {
      var url = escape(unpaid.topUpUrl());
      words
          .append("<p><a rel=\"nofollow noreferrer\" href=\"")
          .append(url)
          .append("\">")
          .append(url)
          .append("</a></p>\n");
    }
    return """
    <!doctype html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width">
    <meta name="robots" content="noindex">
    <title>402 Payment required</title>
    <style>body{font:16px/1.5 sans-serif;max-width:36em;margin:4em auto;padding:0 1em;color-scheme:light dark}code{overflow-wrap:anywhere}</style>
    </head>
    <body>
    <h1>Payment required</h1>
    <p>Project <b>%s</b></p>
    %s</body>
    </html>
    """
        .formatted(escape(unpaid.project()), words);
  }

  private static String deposit(Unpaid unpaid) {
    var command = unpaid.command();
    return """
        <p>Anybody can pay: send any amount of %s to this address. It is credited once it is confirmed. Scan the code from within a BSV wallet: BTC or BCH that is sent there is lost.</p>
        <p>%s</p>
        <p><code>%s</code></p>
        """
            .formatted(
                unpaid.isOnTestnet() ? "testnet BSV" : "Bitcoin SV (BSV)",
                // A bitcoin: URI would open BTC wallets too.
                QrCodeSvg.of(unpaid.address()),
                escape(unpaid.address()))
        + (command.isEmpty() ? "" : "<p>Or run <code>" + escape(command) + "</code></p>\n");
  }

  /** RFC 9457. */
  private static String json(Unpaid unpaid) {
    if (unpaid.isLimitReached()) {
      return LimitPage.json(unpaid.project());
    }
    var problem = new LinkedHashMap<String, Object>();
    problem.put("type", "about:blank");
    problem.put("title", "Payment Required");
    problem.put("status", 402);
    problem.put(
        "detail",
        HAPPENED + " " + REMEDY + (unpaid.topUpText().isEmpty() ? "" : " " + unpaid.topUpText()));
    problem.put("project", unpaid.project());
    if (unpaid.hasLink()) {
      problem.put("topUpUrl", unpaid.topUpUrl());
    }
    if (unpaid.hasAddress()) {
      problem.put("topUpAddress", unpaid.address());
      if (!unpaid.command().isEmpty()) {
        problem.put("topUpCommand", unpaid.command());
      }
    }
    return Json.text(problem) + "\n";
  }

  static String escape(String text) {
    var escaped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '&' -> escaped.append("&amp;");
        case '<' -> escaped.append("&lt;");
        case '>' -> escaped.append("&gt;");
        case '"' -> escaped.append("&quot;");
        case '\'' -> escaped.append("&#39;");
        default -> escaped.append(c < ' ' && c != '\n' && c != '\t' ? ' ' : c);
      }
    }
    return escaped.toString();
  }
}
