package network.mandala.admin.backup;

import network.mandala.bucket.Bucket;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where stored backups are read from. */
final class SourceOptions {
  @Mixin private InstallationOption installation;
  @Mixin private BucketOption bucket;

  @Option(
      names = "--ledger",
      description = "The frequent backups of only the ledger, keys and resources.")
  private boolean ledger;

  @Option(
      names = "--claim",
      paramLabel = "NAME",
      description = "The PersistentVolumeClaim with the backups (default: the schedule's).")
  private String name = "";

  Series series() {
    return ledger ? Series.LEDGER : Series.FULL;
  }

  /** A bucket needs no cluster. */
  void read(String failed, BackupSource.Reader reader) {
    bucket
        .settings()
        .ifPresentOrElse(
            settings ->
                InstallationOption.explainFailure(
                    failed,
                    () -> {
                      try (var opened = new Bucket(settings)) {
                        reader.read(series -> new BucketBackups(opened, series));
                      }
                    }),
            () ->
                installation.use(
                    failed,
                    found ->
                        BackupClaim.get(found.client(), found.namespace(), name).read(reader)));
  }
}
