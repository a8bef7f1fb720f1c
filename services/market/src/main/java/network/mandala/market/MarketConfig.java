package network.mandala.market;

import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.identity.fedai.Ed25519PublicKey;
import network.mandala.market.policy.Policy;
import network.mandala.network.job.JobRequest;
import network.mandala.p2p.PeerId;
import network.mandala.runtime.config.ConfigReader;

/** The market's configuration. {@link #read} describes each key. */
record MarketConfig(
    Provider provider,
    Peering peering,
    Path keyFile,
    Set<String> sharedProjects,
    Policy policy,
    int healthPort) {

  static final Path FILE = Path.of("/etc/mandala/market.yaml");

  /** What is announced besides the models. Unset text is empty; unset paths and URIs are null. */
  record Provider(
      String name,
      String region,
      String version,
      URI bridgeUrl,
      URI bridgeServiceUrl,
      Path pricesFile,
      List<String> gpus,
      boolean announcesCapacity) {}

  /** Addresses are multiaddrs. */
  record Peering(
      Path program,
      List<String> listenAddresses,
      List<String> announceAddresses,
      List<String> bootstrapPeers,
      int maxPeers,
      boolean listsProviders) {}

  static MarketConfig read(ConfigReader in) {
    return new MarketConfig(
        provider(in),
        new Peering(
            Path.of(in.text("p2pProgram", "/opt/mandala/bin/p2p", "the libp2p program")),
            List.of(in.text("listenAddress", "/ip4/0.0.0.0/tcp/4001", "where peers connect")),
            in.texts("announceAddresses", "multiaddrs at which peers reach the market"),
            in.texts("bootstrapPeers", "multiaddrs of peers to connect to"),
            in.intBetween("maxPeers", 1, 1000, 50, "connected peers"),
            in.flag("listProviders", true, "name other providers on the public page")),
        in.path("keyFile", "the Ed25519 key behind the peer ID, 64 hex digits"),
        Set.copyOf(in.names("sharedProjects", "projects whose Runners are sold")),
        policy(in),
        in.intBetween("health.port", 0, 65535, 8081, "port of probes and metrics"));
  }

  private static Provider provider(ConfigReader in) {
    var name = in.text("name", "mandala", "name in the list of providers");
    in.require(
        name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}"),
        "name: must be at most 63 letters, digits, dots, hyphens and underscores");
    var region = in.text("region", "", "announced, if set");
    in.require(region.length() <= 63, "region: must be at most 63 characters");
    return new Provider(
        name,
        region,
        in.text("version", "unknown", "the release, as peers are told it"),
        in.uriOrNull("bridge.url", "public URL of the bridge; if unset, no agents are offered"),
        in.uriOrNull("bridge.serviceUrl", "the bridge inside the cluster, to ask for its key"),
        in.pathOrNull("pricesFile", "the price list that the operator publishes"),
        in.texts("gpus", "GPU resources that agents can ask for"),
        in.flag(
            "announceCapacity",
            false,
            "announce what nodes have left, by listing them and all pods"));
  }

  private static Policy policy(ConfigReader in) {
    return new Policy(
        in.longBetween(
            "policy.minPriceSatoshis", 0, 2_100_000_000_000_000L, 1, "lowest price of a claim"),
        Set.copyOf(in.texts("policy.models", "model IDs to sell; if unset, all")),
        payers(in),
        in.text(
            "policy.postpaidProject", "", "pays for unknown payers; if unset, they are refused"),
        new Policy.Limits(
            in.intBetween("policy.maxJobs", 1, 1000, 32, "unfinished jobs"),
            in.intBetween("policy.maxJobsPerPayer", 1, 1000, 4, "unfinished jobs of one payer"),
            in.intBetween("policy.maxStoredJobs", 1, 10_000, 1000, "jobs in one project"),
            in.intBetween(
                "policy.maxPromptBytes", 1, JobRequest.MAX_INPUT_BYTES, 65_536, "prompt size")));
  }

  private static Map<PeerId, String> payers(ConfigReader in) {
    var payers = new HashMap<PeerId, String>();
    in.map("policy.payers", Map.of(), "the project that pays, by public key or peer ID")
        .forEach(
            (payer, project) -> {
              try {
                payers.put(peer(payer), project);
              } catch (IllegalArgumentException _) {
                in.require(
                    false,
                    "policy.payers: the payer of project %s is neither an Ed25519 public key nor a peer ID"
                        .formatted(project));
              }
            });
    return payers;
  }

  private static PeerId peer(String payer) {
    return payer.matches("\\p{XDigit}{64}")
        ? PeerId.of(Ed25519PublicKey.parse(payer))
        : new PeerId(payer);
  }
}
