package network.mandala.builder;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.bucket.Bucket;
import network.mandala.bucket.BucketSettings;
import network.mandala.bucket.DatabaseCopies;

/** The step of a database's Job that uploads its backups, or downloads the one named in COPY. */
final class BackupTransfer {
  static final String STEP = "transfer-backup";

  /**
   * The Job is not retried after this: another dump would not help, and would displace an older
   * one.
   */
  private static final int FAILED = 3;

  private BackupTransfer() {}

  static int run(Map<String, String> environment, PrintStream out) {
    try (var bucket = new Bucket(BucketSettings.load(Path.of("/bucket")))) {
      var copies = new DatabaseCopies(bucket, environment.get("DATABASE"), Path.of("/backups"));
      var wanted = environment.getOrDefault("COPY", "");
      if (wanted.isEmpty()) {
        copies.upload(Integer.parseInt(environment.get("COPIES_KEPT")));
      } else {
        copies.download(wanted);
      }
      return ExitCode.OK;
    } catch (IOException e) {
      out.println("backup.s3Secret: " + e.getMessage());
      return FAILED;
    }
  }
}
