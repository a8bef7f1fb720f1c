package network.mandala.bridge.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import network.mandala.bridge.limit.Network;
import network.mandala.bridge.outbound.GuardedClients;
import network.mandala.runtime.AddressRules;
import network.mandala.runtime.http.Refusal;
import org.apache.hc.client5.http.classic.methods.HttpGet;

/** Fetches client ID metadata documents, whose URLs anybody can choose. Thread-safe. */
final class ClientDocuments {
  private static final int MAX_BYTES = 5 << 10;

  private static final int MAX_FETCHES = 128;
  private static final int MAX_FETCHES_OF_ADDRESS = 4;

  private final AddressRules rules;
  private final Supplier<SSLContext> tls;
  private final Duration deadline;
  private final Map<String, Client> copies;

  /** The networks of those who wait for a fetch, once for each. */
  private final List<String> waiting = new ArrayList<>();

  private final Cache<String, Client> known =
      Caffeine.newBuilder().maximumSize(200).expireAfterWrite(Duration.ofMinutes(5)).build();

  ClientDocuments(AddressRules rules, Supplier<SSLContext> tls, Duration deadline) {
    this(rules, tls, deadline, KnownClients.BY_ID);
  }

  ClientDocuments(
      AddressRules rules, Supplier<SSLContext> tls, Duration deadline, Map<String, Client> copies) {
    this.copies = copies;
    this.deadline = deadline;
    this.rules = rules;
    this.tls = tls;
  }

  static boolean isUrl(String clientId) {
    return clientId.startsWith("https://");
  }

  Client load(String clientId, String callerAddress) {
    var client = known.getIfPresent(clientId);
    if (client == null) {
      var url = OAuthError.parsing(OAuth2Error.INVALID_CLIENT, () -> URI.create(clientId));
      require(
          RedirectUris.isAllowed(url)
              && url.getRawPath().length() > 1
              && !url.getPath().matches(".*/\\.\\.?(/.*)?"),
          "needs a URL with a path, and without a user, a fragment or dot segments");
      client = fetchOrCopy(clientId, url, Network.of(callerAddress));
      known.put(clientId, client);
    }
    return client;
  }

  /** What the site does serve always wins, so that a client can change or withdraw an address. */
  private Client fetchOrCopy(String clientId, URI url, String network) {
    try {
      return parse(clientId, fetch(url, network));
    } catch (NotServed e) {
      require(copies.containsKey(clientId), e.getMessage());
      return copies.get(clientId);
    }
  }

  private static Client parse(String clientId, byte[] document) {
    var json =
        OAuthError.parsing(
            OAuth2Error.INVALID_CLIENT, () -> JSONObjectUtils.parse(new String(document, UTF_8)));
    require(clientId.equals(json.get("client_id")), "must have its own URL as client_id");
    require(
        "none".equals(json.getOrDefault("token_endpoint_auth_method", "none"))
            || (json.get("token_endpoint_auth_methods_supported") instanceof List<?> methods
                && methods.contains("none")),
        "must allow the token_endpoint_auth_method none");
    return Client.of(Client.parseMetadata(document));
  }

  private synchronized boolean admit(String network) {
    return waiting.size() < MAX_FETCHES
        && Collections.frequency(waiting, network) < MAX_FETCHES_OF_ADDRESS
        && waiting.add(network);
  }

  private synchronized void release(String network) {
    waiting.remove(network);
  }

  private byte[] fetch(URI url, String network) throws NotServed {
    var get = new HttpGet(url);
    get.setHeader("accept", "application/json");
    if (!admit(network)) {
      throw Refusal.of(503, "The bridge is fetching too many clients' documents; try again");
    }
    CompletableFuture.delayedExecutor(deadline.toSeconds(), TimeUnit.SECONDS).execute(get::cancel);
    try (var http = GuardedClients.create(rules, tls.get(), deadline)) {
      try {
        var answer = http.executeOpen(null, get, null);
        int status = answer.getCode();
        if (status == 403 || status == 429 || status >= 500) {
          throw new NotServed("has the status " + status + ": its site does not serve this bridge");
        }
        require(status == 200, "has the status " + status + ", and not 200");
        var body = answer.getEntity().getContent().readNBytes(MAX_BYTES + 1);
        require(body.length <= MAX_BYTES, "is larger than 5 KiB");
        return body;
      } finally {
        // Closing the answer would drain a body that may never end.
        get.cancel();
      }
    } catch (IOException | IllegalStateException _) {
      // All causes have one text, so that it tells nothing about the provider's network.
      throw new NotServed(
          "cannot be fetched. It needs a public address, a trusted certificate and an answer within "
              + deadline.toSeconds()
              + " seconds");
    } finally {
      release(network);
    }
  }

  /** The site has said nothing about the document itself. */
  private static final class NotServed extends Exception {
    NotServed(String why) {
      super(why, null, false, false);
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new OAuthError(
          OAuth2Error.INVALID_CLIENT, "The client's metadata document " + otherwise);
    }
  }
}
