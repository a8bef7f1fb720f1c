package network.mandala.bridge.console;

import java.net.URI;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.mandala.bridge.auth.Handshake;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/**
 * Answers at the console's host with its files and the API; other hosts get the API alone.
 *
 * <p>Agents are same-site with this host, so nothing here trusts a cookie or {@code SameSite}.
 *
 * @param problems gives an error the form of the API
 */
public record ConsoleHost(
    ConsoleAddress address,
    URI bridgeUrl,
    ConsoleFiles files,
    Function<IncomingRequest, Reply> api,
    UnaryOperator<Reply> problems)
    implements Function<IncomingRequest, Reply> {

  @Override
  public Reply apply(IncomingRequest request) {
    if (!address.isHostOf(request)) {
      return opensBridgeInBrowser(request) ? toPublicPage() : api.apply(request);
    }
    boolean isApi = request.path().startsWith("/v2/") || request.path().equals(Handshake.PATH);
    try {
      address.requireOn();
      return isApi ? callApi(request) : serveFile(request);
    } catch (Refusal refusal) {
      return ConsoleHeaders.ofData(
          isApi
              ? problems.apply(refusal.reply())
              : Reply.text(refusal.reply().status(), refusal.error() + ".\n"));
    }
  }

  /** Other providers' public pages know only the bridge's URL. */
  private boolean opensBridgeInBrowser(IncomingRequest request) {
    return address.url() != null
        && isRead(request)
        && request.path().equals("/")
        && request.header("accept").orElse("").contains("text/html");
  }

  private Reply toPublicPage() {
    var page = address.origin() + "/offer";
    return Reply.text(302, page + "\n").with("location", page);
  }

  private Reply callApi(IncomingRequest request) {
    // Browsers send no Origin with a read of their own origin.
    if (!request.header("origin").map(address.origin()::equals).orElse(isRead(request))) {
      throw Refusal.of(
          403,
          "Only the console at %s may call this host. %s"
              .formatted(address.origin(), forOtherClients()));
    }
    return ConsoleHeaders.ofData(api.apply(request));
  }

  private Reply serveFile(IncomingRequest request) {
    if (!isRead(request)) {
      throw Refusal.of(405, "This is the console. " + forOtherClients());
    }
    return files.serve(request.path(), request.header("accept-encoding").orElse(""));
  }

  private String forOtherClients() {
    return "Other clients use the bridge: 'mandala login --remote %s'".formatted(bridgeUrl);
  }

  private static boolean isRead(IncomingRequest request) {
    return request.method().equals("GET") || request.method().equals("HEAD");
  }
}
