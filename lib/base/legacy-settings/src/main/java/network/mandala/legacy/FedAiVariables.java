package network.mandala.legacy;

import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.identity.fedai.KeyProfile;

/** The 29 variables of the fed-ai node. Limits are those of the gateway. */
public final class FedAiVariables {
  private static final int BILLION = 1_000_000_000;
  private static final String UNLIMITED = "Unset, the gateway's own limit applies.";
  private static final String SECONDS = "The chart rounds up to seconds.";
  private static final Form<String> RUNNERS =
      Form.oneOf("mock", "http", "llama_cpp", "vllm", "openai");

  public static final Variable<String> NODE_ID =
      Variable.of("NODE_ID", Form.text(200)).orElse("node-1").to("gateway.node.id");
  public static final Variable<String> NODE_KEY_ID =
      Variable.of("NODE_KEY_ID", Form.text(200)).orElse("node-key-1").to("gateway.node.keyId");
  public static final Variable<String> NODE_PRIVATE_KEY_PEM =
      Variable.of("NODE_PRIVATE_KEY_PEM", Form.envelopePrivateKey())
          .secret()
          .to("gateway.node.existingSecret")
          .note("Hex digits are an Ed25519 key, unless `NODE_KEY_ID` is an npub.");
  public static final Variable<URI> NODE_ENDPOINT =
      Variable.of("NODE_ENDPOINT", Form.url())
          .orElse("http://localhost:8081")
          .to("gateway.node.endpoint", URI::toString);
  public static final Variable<Integer> NODE_PORT =
      Variable.of("NODE_PORT", Form.integer(0, 65535)).orElse("8081").to("gateway.service.port");

  /** The value of ROUTER_ENDPOINT for a node without a router. */
  public static final String NO_ROUTER = "none";

  public static final Variable<URI> ROUTER_ENDPOINT =
      Variable.of("ROUTER_ENDPOINT", Form.url())
          .orElse("http://localhost:8080")
          .to("gateway.router.endpoint", URI::toString);
  public static final Variable<String> ROUTER_PUBLIC_KEY_PEM =
      Variable.of("ROUTER_PUBLIC_KEY_PEM", Form.envelopePublicKey())
          .to("gateway.router.publicKey")
          .note("A second-generation key goes to `gateway.router.allow`.");
  public static final Variable<String> ROUTER_KEY_ID =
      Variable.of("ROUTER_KEY_ID", Form.text(200)).to("gateway.router.keyId");
  public static final Variable<Duration> NODE_HEARTBEAT_MS =
      Variable.of("NODE_HEARTBEAT_MS", Form.millis())
          .orElse("10000")
          .to("gateway.router.heartbeat", FedAiVariables::seconds)
          .note(SECONDS);

  public static final Variable<String> NODE_RUNNER =
      Variable.of("NODE_RUNNER", RUNNERS).orElse("mock").to("gateway.runner.kind");
  public static final Variable<URI> NODE_RUNNER_URL =
      Variable.of("NODE_RUNNER_URL", Form.url())
          .orElse("http://localhost:8085")
          .to("gateway.runner.url", URI::toString);
  public static final Variable<URI> NODE_LLAMA_CPP_URL =
      Variable.of("NODE_LLAMA_CPP_URL", Form.url())
          .to("gateway.runner.url", URI::toString)
          .note("Replaces `NODE_RUNNER_URL` for `llama_cpp`.");
  public static final Variable<URI> NODE_VLLM_URL =
      Variable.of("NODE_VLLM_URL", Form.url())
          .to("gateway.runner.url", URI::toString)
          .note("Replaces `NODE_RUNNER_URL` for `vllm`.");
  public static final Variable<String> NODE_MODEL_ID =
      Variable.of("NODE_MODEL_ID", Form.text(200)).to("gateway.runner.model");
  public static final Variable<Duration> NODE_RUNNER_TIMEOUT_MS =
      Variable.of("NODE_RUNNER_TIMEOUT_MS", Form.millis())
          .to("gateway.runner.timeout", FedAiVariables::seconds)
          .note(SECONDS + " " + UNLIMITED);

  public static final Variable<Integer> NODE_CAPACITY_MAX =
      Variable.of("NODE_CAPACITY_MAX", Form.integer(1, 100_000))
          .orElse("4")
          .to("gateway.limit.atOnce")
          .note("Per replica.");
  public static final Variable<Integer> NODE_CAPACITY_LOAD =
      Variable.of("NODE_CAPACITY_LOAD", Form.integer(0, 100_000))
          .orElse("0")
          .to("gateway.limit.load");
  public static final Variable<Integer> NODE_MAX_PROMPT_BYTES =
      Variable.of("NODE_MAX_PROMPT_BYTES", Form.integer(1, BILLION))
          .to("gateway.limit.promptBytes")
          .note(UNLIMITED);
  public static final Variable<Integer> NODE_MAX_TOKENS =
      Variable.of("NODE_MAX_TOKENS", Form.integer(1, BILLION))
          .to("gateway.limit.tokens")
          .note(UNLIMITED);
  public static final Variable<Integer> NODE_MAX_REQUEST_BYTES =
      Variable.of("NODE_MAX_REQUEST_BYTES", Form.integer(1024, 64 << 20))
          .to("gateway.http.mostBodyBytes")
          .note(UNLIMITED);
  public static final Variable<Boolean> NODE_REQUIRE_PAYMENT =
      Variable.of("NODE_REQUIRE_PAYMENT", Form.flag())
          .orElse("false")
          .to("gateway.payment.required")
          .note("Receipts must be verified: the fed-ai node accepted any that a caller signed.");

  public static final Variable<List<String>> NODE_RELAY_BOOTSTRAP =
      Variable.of("NODE_RELAY_BOOTSTRAP", Form.relays())
          .orElse(
              "wss://relay.damus.io,wss://relay.snort.social,wss://eden.nostr.land,"
                  + "wss://relay.nostr.info,wss://rbr.bio")
          .to("gateway.relays.bootstrap", FedAiVariables::commasOrNone);
  public static final Variable<List<URI>> NODE_RELAY_AGGREGATORS =
      Variable.of("NODE_RELAY_AGGREGATORS", Form.url().list("comma-separated http or https URLs"))
          .orElse("https://rbr.bio/relays.json,https://relays.nostr.info/relays.json")
          .to("gateway.relays.aggregators", FedAiVariables::commasOrNone);
  public static final Variable<Map<String, Double>> NODE_RELAY_TRUST =
      Variable.of("NODE_RELAY_TRUST", Form.scores())
          .to("gateway.relays.trust", FedAiVariables::scores);
  public static final Variable<Integer> NODE_RELAY_MIN_SCORE =
      Variable.of("NODE_RELAY_MIN_SCORE", Form.integer(0, 1000))
          .orElse("1")
          .to("gateway.relays.minScore");
  public static final Variable<Integer> NODE_RELAY_MAX_RESULTS =
      Variable.of("NODE_RELAY_MAX_RESULTS", Form.integer(1, 1000))
          .orElse("25")
          .to("gateway.relays.maxResults");

  public static final Variable<String> NODE_SANDBOX_MODE =
      Variable.of("NODE_SANDBOX_MODE", Form.oneOf("disabled", "restricted"))
          .orElse("disabled")
          .to("gateway.sandbox.mode");
  public static final Variable<List<String>> NODE_SANDBOX_ALLOWED_RUNNERS =
      Variable.of(
              "NODE_SANDBOX_ALLOWED_RUNNERS",
              RUNNERS.list("comma-separated runners: " + RUNNERS.description()))
          .to("gateway.sandbox.allowedRunners", FedAiVariables::commas);
  public static final Variable<List<URI>> NODE_SANDBOX_ALLOWED_ENDPOINTS =
      Variable.of(
              "NODE_SANDBOX_ALLOWED_ENDPOINTS",
              Form.url().list("comma-separated http or https URLs"))
          .to("gateway.sandbox.allowedEndpoints", FedAiVariables::commas);

  /** The table, in the order of the manual. */
  public static final List<Variable<?>> ALL =
      List.of(
          NODE_ID,
          NODE_KEY_ID,
          NODE_PRIVATE_KEY_PEM,
          NODE_ENDPOINT,
          NODE_PORT,
          ROUTER_ENDPOINT,
          ROUTER_PUBLIC_KEY_PEM,
          ROUTER_KEY_ID,
          NODE_HEARTBEAT_MS,
          NODE_RUNNER,
          NODE_RUNNER_URL,
          NODE_LLAMA_CPP_URL,
          NODE_VLLM_URL,
          NODE_MODEL_ID,
          NODE_RUNNER_TIMEOUT_MS,
          NODE_CAPACITY_MAX,
          NODE_CAPACITY_LOAD,
          NODE_MAX_PROMPT_BYTES,
          NODE_MAX_TOKENS,
          NODE_MAX_REQUEST_BYTES,
          NODE_REQUIRE_PAYMENT,
          NODE_RELAY_BOOTSTRAP,
          NODE_RELAY_AGGREGATORS,
          NODE_RELAY_TRUST,
          NODE_RELAY_MIN_SCORE,
          NODE_RELAY_MAX_RESULTS,
          NODE_SANDBOX_MODE,
          NODE_SANDBOX_ALLOWED_RUNNERS,
          NODE_SANDBOX_ALLOWED_ENDPOINTS);

  private FedAiVariables() {}

  /** Which of the three variables holds the URL of the chosen runner. */
  public static Variable<URI> runnerUrlVariable(LegacySettings settings) {
    var own =
        switch (settings.get(NODE_RUNNER)) {
          case "llama_cpp" -> NODE_LLAMA_CPP_URL;
          case "vllm" -> NODE_VLLM_URL;
          default -> NODE_RUNNER_URL;
        };
    return settings.isSet(own) ? own : NODE_RUNNER_URL;
  }

  /** {@code NODE_MODEL_ID}, or the name that the fed-ai node gives the chosen runner's model. */
  public static Optional<String> findModelId(LegacySettings settings) {
    return settings
        .find(NODE_MODEL_ID)
        .or(
            () ->
                switch (settings.get(NODE_RUNNER)) {
                  case "llama_cpp" -> Optional.of("llama-model");
                  case "vllm" -> Optional.of("vllm-model");
                  default -> Optional.empty();
                });
  }

  /** What keys of 64 hex digits are. Only the second generation has npubs as key IDs. */
  public static KeyProfile hexKeyProfile(LegacySettings settings) {
    return settings.get(NODE_KEY_ID).startsWith("npub1") ? KeyProfile.SCHNORR : KeyProfile.ED25519;
  }

  static String seconds(Duration duration) {
    return Math.ceilDiv(duration.toMillis(), 1000) + "s";
  }

  static String commas(List<?> entries) {
    return entries.stream().map(Object::toString).collect(joining(","));
  }

  /** The gateway takes an empty text for its default list. */
  private static String commasOrNone(List<?> entries) {
    return entries.isEmpty() ? "none" : commas(entries);
  }

  private static String scores(Map<String, Double> scores) {
    return scores.entrySet().stream()
        .map(
            entry ->
                entry.getKey()
                    + "="
                    + BigDecimal.valueOf(entry.getValue()).stripTrailingZeros().toPlainString())
        .collect(joining(","));
  }
}
