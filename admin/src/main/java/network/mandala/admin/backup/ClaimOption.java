package network.mandala.admin.backup;

import picocli.CommandLine.Option;

/** Which claim holds the scheduled backups. */
final class ClaimOption {
  @Option(
      names = "--claim",
      paramLabel = "NAME",
      description = "The PersistentVolumeClaim with the backups (default: the schedule's).")
  private String name = "";

  BackupClaim in(Installation installation) {
    return BackupClaim.get(installation.client(), installation.namespace(), name);
  }
}
