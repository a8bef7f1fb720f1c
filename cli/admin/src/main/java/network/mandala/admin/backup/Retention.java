package network.mandala.admin.backup;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which scheduled backups are no longer needed. Pure. */
final class Retention {
  /**
   * @param whole whether nothing in it is missing or doubtful
   */
  record Candidate(String name, boolean whole) {}

  private Retention() {}

  /**
   * Backups of other installations stay: a new, empty one must not displace what is to be restored
   * into it.
   *
   * @param added counts as the newest, whatever the clock did
   */
  static List<String> expired(
      String added, Stream<String> stored, Predicate<String> isWhole, int keep) {
    var others =
        stored
            .filter(name -> isSameInstallation(name, added) && !name.equals(added))
            .sorted(Comparator.reverseOrder());
    return expired(
        Stream.concat(Stream.of(added), others)
            .map(name -> new Candidate(name, isWhole.test(name)))
            .toList(),
        keep);
  }

  /** Only a whole backup displaces a whole one. */
  static List<String> expired(List<Candidate> newestFirst, int keep) {
    var newestWhole = newestFirst.stream().filter(Candidate::whole).limit(keep).toList();
    return newestFirst.stream()
        .skip(keep)
        .filter(backup -> !newestWhole.contains(backup))
        .map(Candidate::name)
        .toList();
  }

  static boolean isSameInstallation(String name, String other) {
    return name.endsWith(other.substring(other.lastIndexOf('-')));
  }
}
