package network.mandala.proxy;

import java.net.InetAddress;
import java.util.regex.Pattern;

/** The routing decision for a request. */
public sealed interface EdgeRequest {

  Pattern NAME = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");

  /**
   * Forward it to an instance.
   *
   * @param request as the spore gets it
   * @param repeatable whether a second instance may be asked after the first one did not answer
   */
  record Pass(String app, HttpHead request, boolean repeatable) implements EdgeRequest {}

  /** It is answered at once. */
  record Answer(ErrorResponse answer) implements EdgeRequest {}

  /**
   * @param requestId replaces that of the request
   */
  static EdgeRequest of(HttpHead head, InetAddress downstream, String requestId)
      throws HttpHead.Malformed {
    // Validates the request and its framing.
    head.host();
    int method = head.start().indexOf(' ');
    int version = head.start().lastIndexOf(' ');
    var target = head.start().substring(method + 1, version);
    int query = target.indexOf('?');
    var path = query < 0 ? target : target.substring(0, query);
    if (path.length() < 2 || path.charAt(0) != '/') {
      return new Answer(ErrorResponse.of("400 Bad Request", "Invalid path"));
    }
    int second = path.indexOf('/', 1);
    var app = path.substring(1, second < 0 ? path.length() : second);
    // Never redirect to an invalid name: browsers read "/\\host" as another host.
    if (app.isEmpty() || (second < 0 && !NAME.matcher(app).matches())) {
      return new Answer(ErrorResponse.of("400 Bad Request", "No app name in path"));
    }
    if (second < 0) {
      return new Answer(
          ErrorResponse.of("308 Permanent Redirect", "The app is at /" + app + "/")
              .with("Location", "/" + app + "/" + target.substring(path.length())));
    }
    return new Pass(
        app,
        forApp(head, app, target.substring(second), downstream, requestId),
        head.isRepeatable());
  }

  private static HttpHead forApp(
      HttpHead head, String app, String rest, InetAddress downstream, String requestId) {
    int method = head.start().indexOf(' ');
    int version = head.start().lastIndexOf(' ');
    var passed =
        head.endToEnd()
            .withStart(
                head.start().substring(0, method + 1) + rest + head.start().substring(version))
            .with("X-Forwarded-Prefix", "/" + app)
            .with("X-Request-Id", requestId);
    // Keep the ingress controller's forwarding headers, or add them.
    if (!passed.has("x-forwarded-for")) {
      passed = passed.with("X-Forwarded-For", downstream.getHostAddress());
    }
    if (!passed.has("x-forwarded-host")) {
      passed = passed.with("X-Forwarded-Host", head.value("host").orElseThrow());
    }
    if (!passed.has("x-forwarded-proto")) {
      passed = passed.with("X-Forwarded-Proto", "http");
    }
    // Restore the header, which was removed with the hop-by-hop ones.
    return head.asksForUpgrade() ? passed.with("Connection", "Upgrade") : passed;
  }
}
