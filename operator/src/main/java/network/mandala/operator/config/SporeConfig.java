package network.mandala.operator.config;

import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.spore.SporePublicKey;
import network.mandala.runtime.config.ConfigReader;

/** Settings for spores. {@link #read} describes each key. */
public record SporeConfig(
    long maxBundleBytes,
    Map<String, String> trustedKeys,
    Map<String, String> revoked,
    Map<String, String> profiles,
    boolean requireSbom,
    Collector collector,
    String sigstoreTrustedRoot) {

  /**
   * The OpenTelemetry collector for spores.
   *
   * @param endpoint null if there is none
   * @param namespace of its pods; empty if it is outside the cluster
   */
  public record Collector(
      URI endpoint, String namespace, Map<String, String> podLabels, int port) {}

  private static final String DIGEST = "[0-9a-f]{64}";

  public SporeConfig {
    trustedKeys = new TreeMap<>(trustedKeys);
    revoked = new TreeMap<>(revoked);
    profiles = new TreeMap<>(profiles);
  }

  static SporeConfig read(ConfigReader in) {
    var config =
        new SporeConfig(
            in.longBetween(
                "spores.maxBundleBytes",
                1 << 20,
                1L << 30,
                256L << 20,
                "size limit of a bundle and its program in bytes; needs four times as much in /tmp"),
            in.map(
                "spores.trustedKeys",
                Map.of(),
                "public keys (44 characters of base64), by name, whose bundles every project may run"),
            in.map(
                "spores.revoked",
                Map.of(),
                "revoked public keys and bundle digests, each with a reason; affected spores stop"),
            in.map(
                "spores.profiles",
                Map.of(),
                "maps each allowed lsm_profile to apparmor/NAME or seccomp/FILE"),
            in.flag(
                "spores.requireSbom",
                false,
                "whether a bundle starts only with an SBOM that its signer has signed"),
            collector(in),
            in.text(
                "spores.sigstoreTrustedRoot",
                "",
                "content of a Sigstore trusted_root.json, in place of the public instance's"));
    config
        .trustedKeys
        .values()
        .forEach(
            key ->
                in.require(
                    isKey(key),
                    "spores.trustedKeys: \"" + key + "\" is not an Ed25519 public key"));
    config
        .revoked
        .keySet()
        .forEach(
            entry ->
                in.require(
                    entry.matches(DIGEST) || isKey(entry),
                    "spores.revoked: \"" + entry + "\" is neither a digest nor a public key"));
    config
        .profiles
        .values()
        .forEach(
            profile ->
                in.require(
                    profile.matches("(apparmor|seccomp)/.+"),
                    "spores.profiles: \""
                        + profile
                        + "\" does not begin with apparmor/ or seccomp/"));
    return config;
  }

  private static Collector collector(ConfigReader in) {
    var collector =
        new Collector(
            in.uriOrNull(
                "spores.collector.endpoint", "OTLP/HTTP URL for spores with spec.telemetry"),
            in.text(
                "spores.collector.namespace",
                "",
                "namespace of the collector's pods, which those spores may reach"),
            in.map("spores.collector.podLabels", Map.of(), "labels of the collector's pods"),
            in.intBetween(
                "spores.collector.port", 1, 65535, 4318, "OTLP/HTTP port of the collector's pods"));
    in.require(
        collector.namespace().isEmpty() == collector.podLabels().isEmpty(),
        "spores.collector.namespace and spores.collector.podLabels: set both or neither");
    return collector;
  }

  private static boolean isKey(String text) {
    try {
      return SporePublicKey.parse(text).base64().equals(text);
    } catch (InvalidKey no) {
      return false;
    }
  }
}
