package network.mandala.network.message;

import java.util.List;

/**
 * What a provider says that it sells. Nobody has checked it.
 *
 * @param name not unique; at most 63 letters, digits, dots, hyphens and underscores
 * @param region null if it names none
 * @param bridgeUrl null unless it hosts agents for tenants with a key
 * @param bridgeIdentityKey the bridge's public key in hexadecimal; null if it names none
 * @param gpus the GPU resources that agents can ask for, such as {@code nvidia.com/gpu}
 * @param priceList the ledger's price list as JSON; null unless it hosts agents
 */
public record ProviderOffering(
    String name,
    String region,
    String bridgeUrl,
    String bridgeIdentityKey,
    List<Model> models,
    List<String> gpus,
    String priceList,
    FreeCapacity free) {

  /** How many models a message lists. */
  static final int MAX_MODELS = 100;

  /** Prices are millisatoshis per 1000 tokens, or per 1000 seconds. */
  public record Model(
      String id, long inputMillisatoshis, long outputMillisatoshis, long timeMillisatoshis) {}

  /**
   * @param cpuMillicores left for agents; null if it does not say
   * @param memoryBytes left for agents; null if it does not say
   * @param gpus left for agents; null if it does not say
   */
  public record FreeCapacity(int jobs, Long cpuMillicores, Long memoryBytes, Long gpus) {
    public static FreeCapacity ofJobs(int jobs) {
      return new FreeCapacity(jobs, null, null, null);
    }
  }

  public ProviderOffering {
    models = List.copyOf(models);
    gpus = List.copyOf(gpus);
  }

  public boolean hostsAgents() {
    return bridgeUrl != null && priceList != null;
  }
}
