package network.mandala.gateway.standalone;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import network.mandala.gateway.config.GatewayConfig;
import network.mandala.gateway.infer.Access;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.inference.Rates;
import network.mandala.inference.client.RunnerKind;
import network.mandala.legacy.FedAiVariables;
import network.mandala.legacy.InvalidSettings;
import network.mandala.legacy.LegacySettings;
import network.mandala.runtime.config.ConfigProblems;
import network.mandala.runtime.config.ConfigReader;
import network.mandala.runtime.config.Variables;
import network.mandala.runtime.http.HttpSettings;

/**
 * The configuration of fedai-node.
 *
 * @param http the gateway's settings, with the node's address
 * @param llama null unless the node runs llama-server itself
 * @param warnings about settings that do not keep it from starting
 */
record NodeSettings(
    GatewayConfig gateway,
    HttpSettings http,
    EnvelopePrivateKey key,
    Access access,
    Rates rates,
    Path stateFolder,
    LlamaSettings llama,
    List<String> warnings) {
  static final String HOST = "NODE_HOST";
  static final String STATE = "NODE_STATE_DIR";
  static final String INPUT_PRICE = "NODE_PRICE_INPUT_SATS";
  static final String OUTPUT_PRICE = "NODE_PRICE_OUTPUT_SATS";

  /** Node.js and its installers use the same prefix. */
  private static final String OF_NODE_JS =
      "NODE_(ENV|OPTIONS|PATH|VERSION|DEBUG|NO_WARNINGS|EXTRA_CA_CERTS|TLS_REJECT_UNAUTHORIZED|USE_.*)";

  /** Converts satoshis per token to millisatoshis per 1000 tokens. */
  private static final int PRICE_SCALE = 6;

  /**
   * @param yaml the gateway's configuration file; may be empty
   * @throws IllegalArgumentException with one line for each wrong variable or key
   */
  static NodeSettings read(Map<String, String> environment, String yaml) {
    var problems = new Problems();
    var given = new HashMap<>(environment);
    boolean hasRouter =
        !given.remove(FedAiVariables.ROUTER_ENDPOINT.name(), FedAiVariables.NO_ROUTER);
    var settings = checked(given, problems);
    var keys = new GatewayKeys(settings, given, yaml);
    if (!hasRouter) {
      keys.set("router.endpoint", "");
    }
    boolean runsLlama = LlamaSettings.isWanted(given);
    if (runsLlama) {
      // This list is about external servers. The list of runners still applies.
      keys.set("sandbox.allowedEndpoints", "");
    }
    var in = new Variables(given, "");
    var identity = NodeKeys.read(settings, problems);
    var rates = Rates.ofTokens(price(in, INPUT_PRICE, problems), price(in, OUTPUT_PRICE, problems));
    var config = gateway(keys, yaml, problems);
    var llama = runsLlama ? LlamaSettings.read(given, config, problems) : null;
    problems.failIfAny();
    var access = allowing(config.access(), identity.routers());
    return new NodeSettings(
        config,
        at(in.text(HOST, config.http().host()), config.http()),
        identity.key(),
        access,
        rates,
        Path.of(in.text(STATE, defaultFolder(in))),
        llama,
        warnings(given, config, identity.key(), access));
  }

  /** Leaves out the wrong variables, so that the rules between the others are checked too. */
  private static LegacySettings checked(Map<String, String> given, Problems problems) {
    try {
      return LegacySettings.parse(GatewayKeys.VARIABLES, given);
    } catch (InvalidSettings e) {
      e.problems().forEach(problems::add);
      given.keySet().removeIf(problems::names);
      return LegacySettings.parse(GatewayKeys.VARIABLES, given);
    }
  }

  private static GatewayConfig gateway(GatewayKeys keys, String yaml, Problems problems) {
    var in = new ConfigReader(yaml, keys.overrides());
    var config = GatewayConfig.read(in);
    var needsLedger = ": needs the ledger of a cluster, which fedai-node does not have";
    in.require(
        config.sharedProjects().isEmpty(), "runner.kind: cluster" + needsLedger.substring(1));
    in.require(config.access().projects().isEmpty(), "router.projects" + needsLedger);
    in.require(config.admin().keys().isEmpty(), "admin.keys" + needsLedger);
    try {
      in.failIfAnyProblem();
    } catch (ConfigProblems e) {
      e.getMessage().lines().map(keys::inVariables).forEach(problems::add);
    }
    return config;
  }

  private static long price(Variables in, String name, Problems problems) {
    var text = in.text(name, "0");
    if (text.matches("\\d{1,6}(\\.\\d{1,6})?")) {
      return new BigDecimal(text).movePointRight(PRICE_SCALE).longValueExact();
    }
    problems.add(name + ": must be satoshis per token, from 0 to 999999.999999");
    return 0;
  }

  private static HttpSettings at(String host, HttpSettings http) {
    return HttpSettings.of(
        host,
        http.port(),
        http.mostBodyBytes(),
        http.mostConnections(),
        http.idleTimeout(),
        http.drain(),
        http.grace());
  }

  private static Access allowing(Access access, Set<String> routers) {
    var allowed = new HashSet<>(access.allowed());
    allowed.addAll(routers);
    return new Access(
        access.anybody(),
        Set.copyOf(allowed),
        access.followed(),
        access.muted(),
        access.blocked(),
        access.projects());
  }

  /**
   * The same for any working directory, port and key, so that changing those revives no payment.
   */
  private static String defaultFolder(Variables in) {
    var home = in.text("HOME", System.getProperty("user.home"));
    return in.text("XDG_STATE_HOME", home + "/.local/state") + "/mandala/fedai-node";
  }

  private static List<String> warnings(
      Map<String, String> given, GatewayConfig config, EnvelopePrivateKey key, Access access) {
    var unread = new TreeSet<>(given.keySet());
    unread.removeIf(name -> !name.matches("(NODE|ROUTER)_.*") || name.matches(OF_NODE_JS));
    GatewayKeys.VARIABLES.forEach(variable -> unread.remove(variable.name()));
    unread.removeAll(Set.of(HOST, STATE, INPUT_PRICE, OUTPUT_PRICE));
    if (LlamaSettings.isWanted(given)) {
      unread.removeAll(LlamaSettings.NAMES);
    }
    var warnings = new ArrayList<String>();
    if (!unread.isEmpty()) {
      warnings.add("These variables have no effect: " + String.join(", ", unread));
    }
    if (key.profile() == KeyProfile.SCHNORR
        ? !access.anybody() && access.allowed().isEmpty()
        : config.legacyRouter().publicKey().isEmpty()) {
      warnings.add("Nobody may call this node: set ROUTER_PUBLIC_KEY_PEM");
    }
    if (config.runner().kind() == RunnerKind.MOCK) {
      warnings.add("The mock runner answers without a model: set NODE_RUNNER to use one");
    }
    return List.copyOf(warnings);
  }
}
