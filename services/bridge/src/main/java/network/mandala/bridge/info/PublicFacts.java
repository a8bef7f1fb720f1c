package network.mandala.bridge.info;

import network.mandala.runtime.config.ConfigReader;

/**
 * Public facts about the installation. They are configured, because the bridge may not read Nodes.
 *
 * @param version of this software
 * @param domain base name of all hosts
 * @param maxCpuMilli most that one agent can be given, in thousandths of a core
 * @param maxMemoryGi the same of memory
 * @param gpuType empty: there are none
 * @param gpuTotal how many of them
 */
public record PublicFacts(
    String version, String domain, int maxCpuMilli, int maxMemoryGi, String gpuType, int gpuTotal) {

  /** From the section {@code public}, and the domain. */
  public static PublicFacts read(ConfigReader in) {
    return new PublicFacts(
        in.text("public.version", "development", "version of this software"),
        in.text("domain", "localhost", "base domain of agents' host names"),
        in.intBetween(
            "public.maxCpuMilli",
            1,
            10_000_000,
            4000,
            "maximum CPU per agent in millicores; shown publicly"),
        in.intBetween(
            "public.maxMemoryGi", 1, 100_000, 8, "maximum memory per agent in GiB; shown publicly"),
        in.text("public.gpuType", "", "GPU model on offer, such as H100; empty if there is none"),
        in.intBetween("public.gpuTotal", 0, 100_000, 0, "number of GPUs on offer"));
  }

  boolean hasGpus() {
    return gpuTotal > 0;
  }
}
