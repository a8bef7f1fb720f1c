package network.mandala.operator.certificate;

import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import network.mandala.crds.agent.DomainSharing;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Reply;

/**
 * Serves HTTP-01 challenges (RFC 8555, 8.3). The response depends only on the token and the
 * account, and is useless without the account key. So any replica can serve it, and it can be
 * served for the account of another provider, with whom the domain is shared.
 */
public final class ChallengeEndpoint implements Function<IncomingRequest, Reply> {

  public static final String PATH = ChallengeRoute.PATH;

  /** At least 128 bits in base64url. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9_-]{20,256}");

  private final AcmeAccount account;
  private final SharedRoutes routes;

  ChallengeEndpoint(AcmeAccount account, SharedRoutes routes) {
    this.routes = routes;
    this.account = account;
  }

  @Override
  public Reply apply(IncomingRequest request) {
    if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
      return Reply.text(405, "use GET\n");
    }
    var host =
        request.header("host").orElse("").replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT);
    return answer(host, request.path().substring(PATH.length()));
  }

  Reply answer(String host, String token) {
    if (!TOKEN.matcher(token).matches()) {
      return Reply.text(404, "not found\n");
    }
    return routes
        .findOtherAccount(host, token)
        .map(other -> other.substring(DomainSharing.PREFIX.length()))
        .or(account::thumbprint)
        .map(
            thumbprint ->
                new Reply(
                    200,
                    Map.of(
                        "Content-Type", "application/octet-stream",
                        "X-Content-Type-Options", "nosniff"),
                    (token + "." + thumbprint)
                        .getBytes(java.nio.charset.StandardCharsets.US_ASCII)))
        .orElseGet(() -> Reply.text(404, "not found\n"));
  }
}
