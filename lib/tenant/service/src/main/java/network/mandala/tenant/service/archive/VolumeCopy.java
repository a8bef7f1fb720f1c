package network.mandala.tenant.service.archive;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes one volume equal to another. The first pass sends everything, and each later one what has
 * changed. After a failure, only a new copy can go on.
 */
final class VolumeCopy {
  private final Side origin;
  private final Side destination;
  private final JsonNode spec;

  /** A pod, and the folder in which it keeps its lists. */
  private record Side(PodData data, String folder) {
    static Side begin(PodData data) throws IOException {
      return new Side(data, data.text(command("begin")).strip());
    }

    InputStream read(String action, String... more) throws IOException {
      var command = command(action, folder, more);
      return StreamPipe.open(out -> data.read(command, out));
    }

    String end() throws IOException {
      return data.text(command("end", folder));
    }
  }

  /** Takes the agent's spec. */
  VolumeCopy(PodData origin, PodData destination, JsonNode spec) throws IOException {
    this.origin = Side.begin(origin);
    this.destination = Side.begin(destination);
    this.spec = spec;
  }

  /** The program may write meanwhile. Returns whether the files have their owners. */
  boolean copyWhileRunning() throws IOException {
    return pass("live");
  }

  /** Nothing may write any more. Returns whether the two volumes then list the same files. */
  boolean finish() throws IOException {
    var _ = pass("stopped");
    return origin.end().equals(destination.end());
  }

  private boolean pass(String mode) throws IOException {
    try (var names = origin.read("scan", mode)) {
      destination
          .data()
          .shell()
          .pipe(command("prune", destination.folder()), names, OutputStream.nullOutputStream());
    }
    try (var changes = origin.read("pack")) {
      return destination.data().addToVolume(changes, spec);
    }
  }

  private static List<String> command(String action) throws IOException {
    return command(action, "");
  }

  private static List<String> command(String action, String folder, String... more)
      throws IOException {
    return Stream.concat(
            Stream.of("bash", "-c", PodData.script("changes.sh"), "bash", action, folder),
            Stream.of(more))
        .toList();
  }
}
