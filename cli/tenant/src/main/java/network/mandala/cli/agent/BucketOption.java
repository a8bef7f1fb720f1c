package network.mandala.cli.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.bucket.Bucket;
import network.mandala.bucket.BucketSettings;
import network.mandala.bucket.ExportCopies;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** Which bucket holds an application's exports. */
final class BucketOption {
  @Option(
      names = "--s3",
      paramLabel = "FILE",
      description =
          "The bucket of the exports, as an env file with S3_URL, S3_REGION, S3_ACCESS_KEY_ID and S3_SECRET_ACCESS_KEY.")
  private Path file;

  boolean isGiven() {
    return file != null;
  }

  /** The file's other variables stay on this machine. */
  Map<String, String> variables() {
    var variables = new TreeMap<>(EnvironmentFile.read(file));
    variables.keySet().removeIf(name -> !name.startsWith("S3_"));
    try {
      BucketSettings.parseWithoutKey(variables);
    } catch (IOException e) {
      throw new Failure(file + ": " + e.getMessage(), e);
    }
    return variables;
  }

  /**
   * @param source an agent's name for its newest export, or NAME/TIME for another one
   */
  void download(String source, Path target, Console console) throws IOException {
    var parts = source.split("[/\\\\]", 2);
    try (var bucket = new Bucket(BucketSettings.parseWithoutKey(variables()));
        var out = Files.newOutputStream(target)) {
      var copies = new ExportCopies(bucket, parts[0]);
      var copy = copies.newest(parts.length > 1 ? parts[1] : "");
      console.progress(
          "downloading %s/%s, %s"
              .formatted(parts[0], copy.name(), TransferProgress.size(copy.sizeBytes())));
      copies.download(copy, out);
    }
  }
}
