package network.mandala.activator.access;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.Answer;
import network.mandala.access.AccessApi.Target;
import network.mandala.access.AccessHeaders;
import network.mandala.access.AccessRequest;
import network.mandala.access.ProtectedResource;
import network.mandala.crds.agent.PathPrice;
import network.mandala.http.Json;

/** Ends a request with an answer that is not the agent's. */
final class Refusal extends RuntimeException {
  private final Outcome outcome;
  private final transient Answer answer;

  Refusal(Outcome outcome, Answer answer) {
    super(outcome.name(), null, false, false);
    this.outcome = outcome;
    this.answer = answer;
  }

  static Refusal of(Outcome outcome, int status, String text) {
    var headers = new HashMap<>(Map.of("content-type", "text/plain; charset=utf-8"));
    if (status == 429 || status == 503) {
      headers.put("retry-after", "10");
    }
    return new Refusal(
        outcome, new Answer(status, headers, (text + "\n").getBytes(StandardCharsets.UTF_8)));
  }

  static Refusal ofBridge(Answer answer) {
    var outcome =
        switch (answer.status()) {
          case 401, 403 -> Outcome.UNAUTHENTICATED;
          case 402 -> Outcome.PAYMENT_REQUIRED;
          case 429 -> Outcome.THROTTLED;
          default -> answer.status() < 500 ? Outcome.MALFORMED : Outcome.UNCHECKED;
        };
    return new Refusal(outcome, answer);
  }

  static Refusal unknownHost() {
    return of(Outcome.UNKNOWN_HOST, 404, "no agent serves this host");
  }

  static Refusal unknownCaller(InetAddress source) {
    return of(
        Outcome.UNKNOWN_CALLER,
        503,
        "The calling pod at %s cannot be identified. Retry, and tell the provider if this lasts."
            .formatted(source.getHostAddress()));
  }

  static Refusal overShare() {
    return of(Outcome.OVER_SHARE, 503, "this project has too many open requests");
  }

  static Refusal left() {
    return of(Outcome.LEFT, 408, "the request did not arrive whole");
  }

  static Refusal unauthenticated() {
    return of(
        Outcome.UNAUTHENTICATED,
        401,
        "Only members of its project may call this agent. Send 'Authorization: Bearer mt_...' with"
            + " a token from 'mandala token create --role caller', or open it in a browser.");
  }

  /**
   * RFC 9457, or a page for a browser.
   *
   * @param notice why an allowance did not pay; empty without one
   */
  static Refusal paymentRequired(
      Target target, PathPrice price, AccessRequest request, String notice) {
    var detail =
        ("This call costs %d satoshis. Pay from your project's balance with 'Authorization: Bearer"
                + " mk_...' and a key from 'mandala key create --max-price %d --agent %s/%s"
                + " --budget SATOSHIS', or from a wallet"
                + " with a BRC-105 client such as AuthFetch. Members of the agent's project call"
                + " for free, with a token or after opening %s here.")
            .formatted(
                price.satoshis(),
                price.satoshis(),
                target.project(),
                target.agent(),
                AccessApi.SIGN_IN_PATH);
    if (request.isNavigation()) {
      return new Refusal(
          Outcome.PAYMENT_REQUIRED, PricePages.offer(request, price.satoshis(), notice, detail));
    }
    var problem = new LinkedHashMap<String, Object>();
    problem.put("type", "about:blank");
    problem.put("title", "Payment Required");
    problem.put("status", 402);
    problem.put(
        "detail",
        notice.isEmpty()
            ? detail
            : "%s To set a new limit, open %s?pay=/ here."
                .formatted(notice, AccessApi.SIGN_IN_PATH));
    problem.put("priceSatoshis", price.satoshis());
    problem.put("path", price.path());
    var headers =
        Map.of(
            "content-type",
            "application/problem+json",
            AccessHeaders.PRICE_SATOSHIS,
            price.satoshis().toString());
    var body = Json.text(problem) + "\n";
    return new Refusal(
        Outcome.PAYMENT_REQUIRED, new Answer(402, headers, body.getBytes(StandardCharsets.UTF_8)));
  }

  /** Any other failure is one between the proxy and the pod. */
  static Refusal from(Throwable failure) {
    return failure instanceof Refusal refusal
        ? refusal
        : of(Outcome.FAILED, 502, "the agent did not answer");
  }

  /** Makes a 401 tell an OAuth client where to sign in. */
  Refusal withResourceMetadata(AccessRequest request) {
    if (answer.status() != 401) {
      return this;
    }
    var headers =
        ProtectedResource.challenge(
            Objects.requireNonNullElse(answer.headers(), Map.of()),
            request.ownOrigin(),
            request.path());
    return new Refusal(outcome, new Answer(401, headers, answer.body()));
  }

  Outcome outcome() {
    return outcome;
  }

  Answer answer() {
    return answer;
  }
}
