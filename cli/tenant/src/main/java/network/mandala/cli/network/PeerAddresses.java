package network.mandala.cli.network;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import network.mandala.http.HttpClients;
import network.mandala.http.Json;
import network.mandala.p2p.PeerId;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.terminal.Failure;
import network.mandala.text.PlainText;

/**
 * Where a provider's URL says that the network is. It is asked without any credential, and only a
 * few well-formed multiaddresses are taken from its answer.
 *
 * @param own those of the provider itself
 * @param others those of the peers that it dials
 */
public record PeerAddresses(List<String> own, List<String> others) {
  private static final Pattern MULTIADDRESS =
      Pattern.compile(
          "/(?:dns[46]?/[\\w.-]{1,253}|ip4/(?<four>[\\d.]{7,15})|ip6/(?<six>[\\p{XDigit}:.]{2,45}))"
              + "/tcp/(?<port>\\d{1,5})(?:/p2p/(?<id>[0-9A-Za-z]{32,64}))?");
  private static final int MAX_PORT = 65_535;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_REPLY_BYTES = 1 << 18;
  private static final int MAX_ADDRESSES = 4;

  public static boolean isUrl(String address) {
    return address.startsWith("https://") || address.startsWith("http://");
  }

  /** It is strict, because {@code p2p} does not start with one address that it cannot read. */
  public static boolean isMultiaddress(String address) {
    var parts = MULTIADDRESS.matcher(address);
    try {
      return parts.matches()
          && (parts.group("four") == null
              || Inet4Address.ofLiteral(parts.group("four"))
                  .getHostAddress()
                  .equals(parts.group("four")))
          && (parts.group("six") == null
              || Inet6Address.ofLiteral(parts.group("six")) instanceof Inet6Address)
          && Integer.parseInt(parts.group("port")) <= MAX_PORT
          && (parts.group("id") == null || new PeerId(parts.group("id")).publicKey().isPresent());
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Fails unless the provider is on a network. */
  public static PeerAddresses load(String url) {
    var network = ask(BridgeUrl.parse(url));
    var found =
        new PeerAddresses(
            usable(network.path("addresses")), usable(network.path("bootstrapPeers")));
    if (found.own.isEmpty() && found.others.isEmpty()) {
      throw new Failure(
          url + " names no peer, because it is on no network now: try another provider's URL");
    }
    return found;
  }

  private static List<String> usable(JsonNode addresses) {
    return addresses
        .valueStream()
        .map(JsonNode::asText)
        .filter(PeerAddresses::isMultiaddress)
        .distinct()
        .limit(MAX_ADDRESSES)
        .toList();
  }

  private static JsonNode ask(BridgeUrl bridge) {
    var request = HttpRequest.newBuilder(bridge.resolve("/v2/network")).build();
    var http = HttpClients.to(bridge.uri(), TIMEOUT);
    try {
      // A request's own timeout would not cover a body that trickles.
      var response =
          http.sendAsync(request, HttpClients.boundedBody(MAX_REPLY_BYTES))
              .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      if (response.statusCode() != HttpURLConnection.HTTP_OK) {
        throw new IOException("status " + response.statusCode());
      }
      return Json.PLAIN.readTree(response.body());
    } catch (IOException | ExecutionException | TimeoutException e) {
      var cause = e instanceof ExecutionException ? e.getCause() : e;
      var why = Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
      throw new Failure(
          "%s does not say where its network is (%s): check the URL, or ask the provider for a multiaddress"
              .formatted(bridge, PlainText.excerpt(why)),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("interrupted while asking " + bridge, e);
    } finally {
      http.shutdownNow();
    }
  }
}
