package network.mandala.admin.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import network.mandala.bucket.BucketSettings;
import network.mandala.cli.agent.EnvironmentFile;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** Which bucket holds backups. */
final class BucketOption {
  @Option(
      names = "--s3",
      paramLabel = "FILE",
      description =
          "Use the bucket that this env file describes: S3_URL, S3_REGION, S3_ACCESS_KEY_ID, S3_SECRET_ACCESS_KEY and ENCRYPTION_KEY.")
  private Path file;

  Optional<BucketSettings> settings() {
    try {
      return file == null
          ? Optional.empty()
          : Optional.of(BucketSettings.parse(EnvironmentFile.read(file)));
    } catch (IOException e) {
      throw new Failure(file + ": " + e.getMessage(), e);
    }
  }
}
