package network.mandala.operator.config;

import network.mandala.runtime.config.ConfigReader;

/**
 * What keeps a tenant from filling a disk that others use.
 *
 * @param enforce false: sizes are only measured, unless a Project names a registry quota
 * @param registryBytes of a project that names no quota
 */
public record DiskLimits(boolean enforce, long registryBytes) {
  static DiskLimits read(ConfigReader in) {
    return new DiskLimits(
        in.flag(
            "diskLimits.enforce",
            false,
            "refuse pushes beyond diskLimits.registryGiB, and stop agents with overfull volumes"),
        in.longBetween(
                "diskLimits.registryGiB",
                1,
                1 << 20,
                20,
                "registry quota of a project without spec.quota.registry")
            << 30);
  }
}
