package network.mandala.admin.backup;

import java.util.List;

/** Decides which scheduled backups are no longer needed. Pure. */
final class Retention {
  /**
   * @param whole whether it has every volume that was wanted
   */
  record Candidate(String name, boolean whole) {}

  private Retention() {}

  /** The newest whole backup stays too, so that a series of partial ones cannot displace it. */
  static List<String> expired(List<Candidate> newestFirst, int keep) {
    var newestWhole = newestFirst.stream().filter(Candidate::whole).limit(1).toList();
    return newestFirst.stream()
        .skip(keep)
        .filter(backup -> !newestWhole.contains(backup))
        .map(Candidate::name)
        .toList();
  }
}
