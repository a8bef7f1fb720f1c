package network.mandala.source.detect.compiled;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.source.SourceFiles;

/**
 * Where a program listens, as far as its source tells.
 *
 * @param port that is written out, when nothing reads PORT
 * @param onlyLocal the file in which it listens on an address that nobody else reaches
 */
record Listening(Optional<Found<Integer>> port, Optional<String> onlyLocal) {
  /** Addresses of databases and the like look the same. */
  private static final Set<Integer> OTHER_SERVERS =
      Set.of(1433, 1521, 3306, 4222, 5432, 5672, 6379, 9042, 9092, 9200, 11211, 27017);

  private static final Pattern READS_PORT =
      Pattern.compile("[\"'`{.](?:SERVER_)?PORT[\"'`,:}]|\\$PORT\\b");
  private static final Pattern LOCAL = Pattern.compile("localhost|127\\.0\\.0\\.1|127, ?0, ?0, ?1");

  /**
   * @param literal matches a port that is written out, with the port as its only group
   */
  static Listening in(SourceFiles files, List<String> paths, Pattern literal) {
    Optional<Found<Integer>> port = Optional.empty();
    Optional<String> onlyLocal = Optional.empty();
    boolean readsPort = false;
    for (String path : paths) {
      String text = files.text(path).orElse("");
      readsPort |= READS_PORT.matcher(text).find();
      var found = literal.matcher(text);
      while (port.isEmpty() && found.find()) {
        int number = Integer.parseInt(found.group(1));
        if (number > 0 && number < 65536 && !OTHER_SERVERS.contains(number)) {
          port = Optional.of(new Found<>(number, path));
          onlyLocal = LOCAL.matcher(found.group()).find() ? Optional.of(path) : Optional.empty();
        }
      }
    }
    return new Listening(readsPort ? Optional.empty() : port, onlyLocal);
  }

  List<String> notes() {
    return onlyLocal.stream()
        .map(
            path ->
                path + " listens on localhost, which delays each start. Let it listen on 0.0.0.0.")
        .toList();
  }
}
