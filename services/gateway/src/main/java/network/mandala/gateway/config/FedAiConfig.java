package network.mandala.gateway.config;

import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.gateway.admin.AdminSettings;
import network.mandala.gateway.manifest.ManifestSettings;
import network.mandala.gateway.offload.OffloadSettings;
import network.mandala.gateway.relay.RelaySettings;
import network.mandala.identity.fedai.SchnorrPublicKey;
import network.mandala.inference.RunnerAllowlist;
import network.mandala.inference.client.RunnerKind;
import network.mandala.inference.client.RunnerSettings;
import network.mandala.inference.relay.DiscoverySettings;
import network.mandala.runtime.config.ConfigReader;
import network.mandala.runtime.http.HttpSettings;

/** Reads the settings for the fed-ai network: manifest, relays, peers and admin API. */
final class FedAiConfig {
  private FedAiConfig() {}

  static ManifestSettings manifest(ConfigReader in, URI router, HttpSettings http) {
    return new ManifestSettings(
        router,
        list(in, "manifest.roles", "node", "comma-separated roles in the manifest"),
        in.map(
            "manifest.bands",
            Map.of(),
            "capacity bands for cpu, ram, disk, net and gpu, as the routers name them"),
        list(in, "manifest.formats", "text", "comma-separated input formats in the manifest"),
        in.text("manifest.version", "development", "software version in the manifest"),
        http.mostBodyBytes());
  }

  static RelaySettings relays(ConfigReader in) {
    return new RelaySettings(
        in.flag(
            "relays.discover",
            false,
            "log the best relays and name them in the manifest, even without relays.publish"),
        in.flag(
            "relays.publish", false, "publish capabilities to Nostr relays; requires an nsec key"),
        new DiscoverySettings(
            list(
                in,
                "relays.bootstrap",
                DiscoverySettings.DEFAULT_BOOTSTRAP,
                "comma-separated initial relays, or none"),
            aggregators(in),
            trust(in),
            in.intBetween("relays.minScore", 0, 1000, 1, "minimum score of a relay"),
            in.intBetween(
                "relays.maxResults", 1, 1000, 25, "maximum number of discovered relays to keep"),
            in.cidrs(
                "relays.privateAddresses",
                "private address ranges allowed for relays and relay lists")),
        in.intBetween("relays.count", 1, 100, 3, "number of top-scoring relays to publish to"),
        in.duration("relays.every", Duration.ofHours(1), "interval of discovery and republishing"));
  }

  /** A single runner must itself be allowed; the cluster's Runners are checked one by one. */
  static RunnerAllowlist sandbox(ConfigReader in, Optional<RunnerSettings> single) {
    var allowlist = RunnerAllowlist.read(in, "sandbox");
    single
        .filter(_ -> !allowlist.runners().isEmpty())
        .flatMap(
            runner ->
                allowlist.violation(
                    runner.kind().word(),
                    runner.kind() == RunnerKind.MOCK ? "" : runner.url().toString()))
        .ifPresent(why -> in.require(false, "sandbox.mode: " + why));
    return allowlist;
  }

  private static List<URI> aggregators(ConfigReader in) {
    var key = "relays.aggregators";
    var urls =
        list(
            in,
            key,
            DiscoverySettings.DEFAULT_AGGREGATORS,
            "comma-separated URLs of relay lists, or none");
    boolean good = urls.stream().allMatch(url -> url.matches("https?://[^\\s/]\\S*"));
    in.require(good, key + ": must be http or https URLs");
    return good ? urls.stream().map(URI::create).toList() : List.of();
  }

  private static Map<String, Double> trust(ConfigReader in) {
    var trust = new TreeMap<String, Double>();
    var key = "relays.trust";
    for (var entry : list(in, key, "", "score adjustments for relays, as URL=SCORE,...")) {
      var parsed = DiscoverySettings.parseTrust(entry);
      in.require(parsed.isPresent(), key + ": must be URL=SCORE, was " + entry);
      parsed.ifPresent(score -> trust.put(score.getKey(), score.getValue()));
    }
    return trust;
  }

  static OffloadSettings offload(ConfigReader in) {
    boolean http =
        in.flag(
            "offload.allowHttp", false, "allow peers without TLS; prompts then travel unencrypted");
    var written =
        in.map(
            "offload.peers",
            Map.of(),
            "peers that take signed calls when all local slots are busy, as a map from key (npub) to URL");
    var form = (http ? "https?" : "https") + "://[\\w.:\\[\\]-]+(/[\\w./-]*)?";
    var peers = new HashMap<SchnorrPublicKey, URI>();
    written.forEach(
        (key, url) -> {
          boolean good = SchnorrPublicKey.isNpub(key) && url.matches(form);
          in.require(
              good,
              ("offload.peers: must be npubs, each with an https URL, was %s: %s; offload.allowHttp allows http")
                  .formatted(key, url));
          if (good) {
            peers.put(new SchnorrPublicKey(key), URI.create(url));
          }
        });
    return new OffloadSettings(
        Map.copyOf(peers),
        GatewayConfig.words(
            in, "offload.models", "comma-separated models to assume for peers that announce none"),
        in.flag(
            "offload.anyPrice",
            false,
            "also use peers with a higher price; callers still pay the local price"));
  }

  static AdminSettings admin(ConfigReader in, URI endpoint) {
    Set<String> keys =
        GatewayConfig.words(in, "admin.keys", "comma-separated keys (npub) that may use /admin");
    in.require(
        keys.stream().allMatch(SchnorrPublicKey::isNpub),
        "admin.keys: must be npubs; mandala keys show prints a key's npub");
    var own = in.text("admin.endpoint", "", "public base URL of /admin; defaults to node.endpoint");
    return new AdminSettings(
        keys, (own.isEmpty() ? endpoint.toString() : own).replaceAll("/+$", ""));
  }

  private static List<String> list(ConfigReader in, String key, String fallback, String meaning) {
    return Stream.of(in.text(key, fallback, meaning))
        .flatMap(text -> Arrays.stream(text.split(",")))
        .map(String::strip)
        .filter(word -> !word.isEmpty() && !word.equals("none"))
        .toList();
  }
}
