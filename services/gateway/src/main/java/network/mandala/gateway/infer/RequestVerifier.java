package network.mandala.gateway.infer;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.request.InferenceRequest;
import network.mandala.gateway.request.Nonces;
import network.mandala.gateway.request.QuoteRequest;
import network.mandala.gateway.request.RateLimit;
import network.mandala.gateway.request.Refused;
import network.mandala.http.Json;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.Ed25519PublicKey;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.InvalidEnvelope;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.identity.fedai.SchnorrPublicKey;
import network.mandala.inference.TokenCounts;

/** The checks before payment, in the order that each protocol generation prescribes. */
public final class RequestVerifier {
  private static final int MAX_KEY_ID_LENGTH = 200;

  private final KeyProfile profile;
  private final LegacyRouter legacyRouter;
  private final Supplier<Access> access;
  private final int callsOfWindow;
  private final RateLimit rate;
  private final RateLimit modelRateLimit = new RateLimit(Duration.ofMinutes(1));
  private final Nonces nonces;
  private final Pools pools;
  private final Clock clock;

  public RequestVerifier(
      KeyProfile profile,
      LegacyRouter legacyRouter,
      Supplier<Access> access,
      Limits limits,
      Nonces nonces,
      Pools pools,
      Clock clock) {
    this.profile = profile;
    this.legacyRouter = legacyRouter;
    this.access = access;
    this.callsOfWindow = limits.rate();
    this.rate = new RateLimit(limits.rateWindow());
    this.nonces = nonces;
    this.pools = pools;
    this.clock = clock;
  }

  /** A verified call, with a globally unique ID and the project of its key, if any. */
  record Admitted(
      byte[] id,
      String keyId,
      String nonce,
      Optional<String> project,
      InferenceRequest request,
      ServedModel model) {}

  /**
   * @throws Refused for the first check that fails
   */
  Admitted admit(String body) {
    var envelope = envelope(body);
    var request = InferenceRequest.parse(envelope.payload());
    var project = access.get().project(envelope.keyId());
    var found = pools.find(request.modelId(), project);
    switch (profile) {
      case SCHNORR -> {
        requireSchnorr(envelope);
        access.get().require(envelope.keyId());
        requireRate(rate, envelope.keyId(), callsOfWindow);
        found.ifPresent(model -> requireSize(body, request, model));
      }
      case ED25519 -> {
        found.ifPresent(model -> requireSize(body, request, model));
        requireEd25519(envelope);
      }
    }
    // Checked late, so that unauthorized callers cannot probe for models.
    var model = found.orElseThrow(() -> unknownModel(request.modelId(), project));
    requireRate(modelRateLimit, envelope.keyId() + " " + model.id(), model.limits().perMinute());
    return new Admitted(
        once(envelope), envelope.keyId(), envelope.nonce(), project, request, model);
  }

  /** A verified question for a quote. */
  record AdmittedQuote(
      String nonce, Optional<String> project, QuoteRequest request, ServedModel model) {}

  /** Whoever may call may ask for a quote. */
  AdmittedQuote admitQuote(String body) {
    var envelope = envelope(body);
    var request = QuoteRequest.parse(envelope.payload());
    switch (profile) {
      case SCHNORR -> {
        requireSchnorr(envelope);
        access.get().require(envelope.keyId());
        requireRate(rate, envelope.keyId(), callsOfWindow);
      }
      case ED25519 -> requireEd25519(envelope);
    }
    var project = access.get().project(envelope.keyId());
    var model =
        pools
            .find(request.modelId(), project)
            .orElseThrow(() -> unknownModel(request.modelId(), project));
    if (request.maxTokens() > model.limits().tokens()) {
      throw new Refused(400, "max-tokens-exceeded");
    }
    once(envelope);
    return new AdmittedQuote(envelope.nonce(), project, request, model);
  }

  private Refused unknownModel(String modelId, Optional<String> project) {
    return new Refused(
        404, "model-not-found", pools.whyForbidden(modelId, project).stream().toList());
  }

  private static Envelope envelope(String body) {
    try {
      var envelope = Envelope.parse(body);
      if (envelope.keyId().length() > MAX_KEY_ID_LENGTH) {
        throw new Refused(400, "invalid-envelope", List.of("keyId: is too long"));
      }
      return envelope;
    } catch (InvalidEnvelope e) {
      throw isJson(body)
          ? new Refused(400, "invalid-envelope", e.details())
          : new Refused(400, "invalid-json");
    }
  }

  private static boolean isJson(String body) {
    try {
      Json.PLAIN.readTree(body);
      return true;
    } catch (JsonProcessingException e) {
      return false;
    }
  }

  private void requireSize(String body, InferenceRequest request, ServedModel model) {
    var limits = model.limits();
    if (body.getBytes(StandardCharsets.UTF_8).length > limits.requestBytes()) {
      throw new Refused(413, "payload-too-large");
    }
    if (request.promptBytes() > limits.promptBytes()) {
      throw new Refused(413, "prompt-too-large");
    }
    if (request.maxTokens() > limits.tokens()) {
      throw new Refused(400, "max-tokens-exceeded");
    }
    if (profile == KeyProfile.SCHNORR
        && (long) TokenCounts.atLeast(request.promptBytes()) + request.maxTokens()
            > model.contextWindow()) {
      throw new Refused(400, "context-window-exceeded");
    }
  }

  private void requireRate(RateLimit of, String key, int max) {
    if (!of.allows(key, max, clock.instant())) {
      throw new Refused(429, "rate-limited");
    }
  }

  private static void requireSchnorr(Envelope envelope) {
    var key =
        SchnorrPublicKey.ofNpub(envelope.keyId())
            .orElseThrow(() -> new Refused(400, "invalid-key-id"));
    if (!envelope.isSignedBy(key)) {
      throw new Refused(401, "invalid-signature");
    }
  }

  private void requireEd25519(Envelope envelope) {
    if (!legacyRouter.keyId().isEmpty() && !legacyRouter.keyId().equals(envelope.keyId())) {
      throw new Refused(401, "router-key-id-mismatch");
    }
    if (legacyRouter.publicKey().isEmpty()) {
      throw new Refused(500, "router-public-key-missing");
    }
    try {
      if (envelope.isSignedBy(Ed25519PublicKey.parse(legacyRouter.publicKey()))) {
        return;
      }
    } catch (InvalidKey e) {
      throw new Refused(500, "router-public-key-missing");
    }
    throw new Refused(401, "invalid-signature");
  }

  /** Runs after the signature check, so that nobody else can use up a nonce. */
  private byte[] once(Envelope envelope) {
    var now = clock.instant();
    if (!Nonces.isFresh(envelope, now)) {
      throw new Refused(400, "ts-out-of-window");
    }
    var call = Nonces.callOf(envelope);
    if (!nonces.isFirst(call, now)) {
      throw new Refused(400, "nonce-reused");
    }
    return call;
  }
}
