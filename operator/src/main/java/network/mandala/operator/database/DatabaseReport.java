package network.mandala.operator.database;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.agent.DatabaseCopy;

/**
 * The termination message of a backup or restore Job.
 *
 * @param name of the backup that was created or restored
 * @param copies all backups, newest first
 */
record DatabaseReport(String name, List<DatabaseCopy> copies) {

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
    for (var line : text.strip().lines().toList()) {
      var done = DONE.matcher(line.strip());
      var copy = COPY.matcher(line.strip());
      if (done.matches()) {
        name = done.group(1);
      } else if (copy.matches()) {
        copies.add(new DatabaseCopy(copy.group(1), Long.valueOf(copy.group(2))));
      }
    }
    return name == null
        ? Optional.empty()
        : Optional.of(new DatabaseReport(name, List.copyOf(copies)));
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

  /** How the containers of a pod ended. */
  static Stream<ContainerStateTerminated> ends(Pod pod) {
    return pod.getStatus() == null
        ? Stream.empty()
        : Stream.concat(
                pod.getStatus().getInitContainerStatuses().stream(),
                pod.getStatus().getContainerStatuses().stream())
            .filter(status -> status.getState() != null)
            .map(status -> status.getState().getTerminated())
            .filter(Objects::nonNull);
  }
}
