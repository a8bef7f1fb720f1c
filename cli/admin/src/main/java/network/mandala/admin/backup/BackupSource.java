package network.mandala.admin.backup;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import network.mandala.terminal.Failure;

/** Stored backups of one series. */
interface BackupSource {
  String LATEST = "latest";

  /**
   * @param warnings what it lacks, or why it cannot be restored
   */
  record Entry(String name, long sizeBytes, String content, List<String> warnings) {}

  @FunctionalInterface
  interface Reader {
    void read(Function<Series, BackupSource> sources) throws IOException, InterruptedException;
  }

  /** Oldest first. */
  List<Entry> list() throws IOException, InterruptedException;

  /** Copies a backup and verifies the copy. */
  BackupManifest fetch(Entry backup, BackupFolder folder) throws IOException, InterruptedException;

  /** The backup with this name, or {@link #LATEST}. */
  default Entry get(String wanted) throws IOException, InterruptedException {
    return list().reversed().stream()
        .filter(entry -> wanted.equals(LATEST) || wanted.equals(entry.name()))
        .findFirst()
        .orElseThrow(
            () ->
                new Failure("there is no backup %s: see 'mandala backup list'".formatted(wanted)));
  }
}
