package network.mandala.source.detect.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.plan.Found;
import network.mandala.plan.Process;

/**
 * What a Procfile and the files of other hosts say.
 *
 * @param processes with the one that answers requests first, if there is one
 * @param release what has to end well before the program starts, such as a migration, where no
 *     process is named with it; see {@link #afterRelease}
 * @param buildCommand in place of the usual build, after the usual installation
 * @param siteFolder what a web server shows once it is built, relative to the folder
 * @param port where it listens
 * @param healthCheck a path that answers when it is well
 */
public record HostFacts(
    List<Process> processes,
    Optional<Found<String>> release,
    Optional<Found<String>> buildCommand,
    Optional<Found<String>> siteFolder,
    Optional<Found<Integer>> port,
    Optional<Found<String>> healthCheck,
    List<String> notes) {
  public static final HostFacts NONE = new FactsBuilder("").facts();

  public HostFacts {
    processes = List.copyOf(processes);
    notes = List.copyOf(notes);
  }

  /** Processes that were found otherwise, the first of them after the release command. */
  public List<Process> afterRelease(List<Process> found) {
    if (release.isEmpty() || found.isEmpty()) {
      return found;
    }
    var all = new ArrayList<>(found);
    var first = all.getFirst();
    all.set(0, first.withCommand(CommandLine.before(release.get().value(), first.command())));
    return all;
  }

  public HostFacts withoutRelease(List<Process> started) {
    return new HostFacts(
        started, Optional.empty(), buildCommand, siteFolder, port, healthCheck, notes);
  }
}
