package network.mandala.admin.migrate;

import static network.mandala.legacy.FedAiVariables.NODE_ENDPOINT;
import static network.mandala.legacy.FedAiVariables.NODE_LLAMA_CPP_URL;
import static network.mandala.legacy.FedAiVariables.NODE_MODEL_ID;
import static network.mandala.legacy.FedAiVariables.NODE_PORT;
import static network.mandala.legacy.FedAiVariables.NODE_PRIVATE_KEY_PEM;
import static network.mandala.legacy.FedAiVariables.NODE_REQUIRE_PAYMENT;
import static network.mandala.legacy.FedAiVariables.NODE_RUNNER;
import static network.mandala.legacy.FedAiVariables.NODE_RUNNER_URL;
import static network.mandala.legacy.FedAiVariables.NODE_VLLM_URL;
import static network.mandala.legacy.FedAiVariables.ROUTER_KEY_ID;
import static network.mandala.legacy.FedAiVariables.ROUTER_PUBLIC_KEY_PEM;
import static network.mandala.legacy.LaterVariables.NODE_LN_VERIFY_URL;
import static network.mandala.legacy.LaterVariables.NODE_ROUTER_ALLOWLIST;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.identity.fedai.SchnorrPublicKey;
import network.mandala.legacy.FedAiVariables;
import network.mandala.legacy.LegacySettings;

/** The values for a fed-ai node that do not follow from one variable alone. Pure. */
final class FedAiValues {
  /** Never resolves (RFC 2606), so the chart renders and no receipt pays. */
  private static final String NO_VERIFIER = "https://verifier.invalid";

  private static final int LONGEST_DOMAIN = 160;

  private FedAiValues() {}

  static void addTo(ValuesBuilder values, LegacySettings settings) {
    values.put("gateway.enabled", true);
    // Limits are per replica, and the older node was one process.
    values.put("gateway.replicas", 1);
    address(values, settings);
    if (settings.isSet(NODE_PRIVATE_KEY_PEM)) {
      values.secret("mandala-imported-gateway-key", Map.of("key", NODE_PRIVATE_KEY_PEM));
      values.put(
          "gateway.node.digits",
          FedAiVariables.hexKeyProfile(settings).name().toLowerCase(Locale.ROOT));
    } else {
      values.check("Without NODE_PRIVATE_KEY_PEM, the chart generates a second-generation key.");
    }
    router(values, settings);
    runner(values, settings);
    values.carry(NODE_LN_VERIFY_URL);
    if (settings.get(NODE_REQUIRE_PAYMENT) && !values.has(NODE_LN_VERIFY_URL.chartValue())) {
      values.put(NODE_LN_VERIFY_URL.chartValue(), NO_VERIFIER);
      values.check(
          "No receipt pays until you replace the placeholder in gateway.payment.verifyUrl, or remove it"
              + " and set up Lightning (docs/providers/routers.md).");
    }
  }

  private static void address(ValuesBuilder values, LegacySettings settings) {
    values.ingress("gateway", NODE_ENDPOINT);
    if (settings.get(NODE_PORT) == 0) {
      values.leaveOut(NODE_PORT, "A Service needs a fixed port.");
    }
    if (!values.has("domain")) {
      values.put(
          "domain",
          ValuesBuilder.findPublicHost(settings.get(NODE_ENDPOINT))
              .filter(host -> host.length() <= LONGEST_DOMAIN)
              .orElse("localhost"));
      values.check(
          "The chart requires a domain, and this one is a guess. Remove it if your installation"
              + " has one.");
    }
  }

  private static void router(ValuesBuilder values, LegacySettings settings) {
    var key = settings.find(ROUTER_PUBLIC_KEY_PEM).orElse("");
    if (key.isEmpty() && !settings.isSet(NODE_ROUTER_ALLOWLIST)) {
      values.check("Without ROUTER_PUBLIC_KEY_PEM, no router may call. Set gateway.router.allow.");
    }
    boolean isSchnorr =
        key.startsWith("npub1")
            || (key.matches("\\p{XDigit}+")
                && FedAiVariables.hexKeyProfile(settings) == KeyProfile.SCHNORR);
    if (!isSchnorr) {
      return;
    }
    try {
      var allowed = new LinkedHashSet<>(settings.find(NODE_ROUTER_ALLOWLIST).orElse(List.of()));
      allowed.add(SchnorrPublicKey.parse(key).text());
      List.of(ROUTER_PUBLIC_KEY_PEM, ROUTER_KEY_ID, NODE_ROUTER_ALLOWLIST).forEach(values::take);
      values.put(NODE_ROUTER_ALLOWLIST.chartValue(), String.join(",", allowed));
    } catch (InvalidKey e) {
      values.leaveOut(ROUTER_PUBLIC_KEY_PEM, "It is no Schnorr key, though NODE_KEY_ID is one.");
    }
  }

  private static void runner(ValuesBuilder values, LegacySettings settings) {
    var kind = settings.get(NODE_RUNNER);
    values.carry(NODE_RUNNER);
    if (kind.equals("mock")) {
      values.put("gateway.runner.allowMock", true);
      values.check("The mock runner runs no model. Set gateway.runner.kind to serve one.");
    } else {
      values.carry(FedAiVariables.runnerUrlVariable(settings));
    }
    for (var url : List.of(NODE_RUNNER_URL, NODE_LLAMA_CPP_URL, NODE_VLLM_URL)) {
      values.leaveOut(url, "The runner %s does not use it.".formatted(kind));
    }
    FedAiVariables.findModelId(settings)
        .ifPresent(id -> values.put(NODE_MODEL_ID.chartValue(), id));
  }
}
