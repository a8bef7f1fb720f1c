package network.mandala.admin.backup;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.admin.backup.BackupManifest.Volume;
import network.mandala.kubernetes.tenant.VolumeTools;
import network.mandala.text.PlainText;
import network.mandala.text.ShellWords;

/**
 * What the script that packs a volume's files has found.
 *
 * @param report the lines of its standard error
 */
record VolumeArchive(List<String> report) {

  /**
   * Prints the folder as a compressed tar archive. It needs Perl, and GNU's tar and find. It copies
   * SQLite databases under their file locks, because SQLite's backup API needs a writable mount and
   * room for a second copy.
   */
  static String script(String folder) {
    return "cd %s && LC_ALL=C exec perl -e %s"
        .formatted(ShellWords.quote(folder), ShellWords.quote(VolumeTools.packer()));
  }

  static VolumeArchive parse(String errors) {
    return new VolumeArchive(errors.lines().map(PlainText::line).toList());
  }

  /** Whether no file changed, so that the archive equals a snapshot. */
  boolean isSnapshot() {
    return files("changed").isEmpty() && files("torn").isEmpty();
  }

  /** Files that are missing or changed leave the copy good, unless it has nothing or is damaged. */
  Volume describe(Volume volume) {
    if (flaws().isEmpty()) {
      return volume;
    }
    if (report.contains("empty")) {
      return volume.doubted(flaws());
    }
    return files("torn").isPresent() ? volume.partlyGood(flaws()) : volume.noted(flaws());
  }

  /** A database server's files are of use only if all of them are there, and from one moment. */
  Volume describeDatabase(Volume volume) {
    return flaws().isEmpty() ? volume : volume.doubted(flaws());
  }

  private String flaws() {
    return Stream.of(
            files("torn").map("SQLite databases kept changing, and may be damaged "::concat),
            files("unreadable").map("unreadable files are missing "::concat),
            files("changed").map("files changed while they were read "::concat))
        .flatMap(Optional::stream)
        .collect(Collectors.joining("; "));
  }

  private Optional<String> files(String kind) {
    return report.stream()
        .map(line -> line.split(" ", 3))
        .filter(words -> words.length == 3 && words[0].equals(kind))
        .map(words -> "(%s in all: %s)".formatted(words[1], words[2]))
        .findFirst();
  }
}
