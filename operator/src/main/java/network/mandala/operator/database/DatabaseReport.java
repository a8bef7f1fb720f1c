package network.mandala.operator.database;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.agent.DatabaseCopy;
import network.mandala.operator.reconcile.Jobs;

/**
 * The termination message of a backup or restore Job.
 *
 * @param name of the backup that was created, restored or deleted
 * @param copies all backups, newest first
 * @param notes what remains to do, one a line; null if nothing does
 * @param needsRoom whether an import has found the volume too small
 */
record DatabaseReport(String name, List<DatabaseCopy> copies, String notes, boolean needsRoom) {

  /** Part of what a Job says that has failed for lack of room. */
  static final String NO_ROOM = "the volume of backups has no room";

  private static final String NOTE = "note: ";

  /** Backups are named by their creation time. */
  static final Pattern NAME = Pattern.compile("[0-9]{8}T[0-9]{6}Z");

  private static final Pattern DONE = Pattern.compile("done (" + NAME + ")");
  private static final Pattern COPY = Pattern.compile("copy (" + NAME + ") +([0-9]{1,18})");

  /** Empty if the text is not a report. */
  static Optional<DatabaseReport> parse(String text) {
    if (text == null) {
      return Optional.empty();
    }
    String name = null;
    var copies = new ArrayList<DatabaseCopy>();
    var notes = new StringJoiner("\n");
    for (var line : text.strip().lines().toList()) {
      var done = DONE.matcher(line.strip());
      var copy = COPY.matcher(line.strip());
      if (done.matches()) {
        name = done.group(1);
      } else if (copy.matches()) {
        copies.add(new DatabaseCopy(copy.group(1), Long.valueOf(copy.group(2))));
      } else if (line.startsWith(NOTE)) {
        notes.add(DatabaseCredentials.redact(line.substring(NOTE.length())));
      }
    }
    return name == null
        ? Optional.empty()
        : Optional.of(
            new DatabaseReport(
                name,
                List.copyOf(copies),
                notes.length() == 0 ? null : notes.toString(),
                text.lines().anyMatch("needs room"::equals)));
  }

  /** The report of the pod that ended last. */
  static Optional<DatabaseReport> newest(List<Pod> pods) {
    return pods.stream()
        .flatMap(DatabaseReport::ends)
        .filter(end -> end.getFinishedAt() != null && end.getExitCode() == 0)
        .sorted(Comparator.comparing(ContainerStateTerminated::getFinishedAt).reversed())
        .flatMap(end -> parse(end.getMessage()).stream())
        .findFirst();
  }

  /** Whether one of these pods has found the volume of backups too small. */
  static boolean lacksRoom(List<Pod> pods) {
    return newest(pods).filter(DatabaseReport::needsRoom).isPresent()
        || pods.stream()
            .flatMap(DatabaseReport::ends)
            .anyMatch(
                end ->
                    end.getExitCode() != 0 && String.valueOf(end.getMessage()).contains(NO_ROOM));
  }

  /** The last words of the pods that failed, without the password. */
  static String failureOutput(List<Pod> pods) {
    var output =
        pods.stream()
            .flatMap(DatabaseReport::ends)
            .filter(end -> end.getExitCode() != 0)
            .map(end -> end.getMessage() == null ? "" : end.getMessage().strip())
            .filter(message -> !message.isEmpty())
            .reduce((first, second) -> second)
            .orElse(
                "The Job failed without output. It may have exceeded the quota or its deadline.");
    var redacted = DatabaseCredentials.redact(output);
    return redacted.substring(Math.max(0, redacted.length() - 2000));
  }

  /** How the containers of a pod ended. */
  static Stream<ContainerStateTerminated> ends(Pod pod) {
    return Jobs.containers(pod).flatMap(container -> Jobs.terminated(container).stream());
  }
}
