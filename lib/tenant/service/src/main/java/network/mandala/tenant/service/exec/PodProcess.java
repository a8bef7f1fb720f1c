package network.mandala.tenant.service.exec;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The PID of a command. Kubernetes neither reports it nor stops the command on disconnect. So a
 * shell prints it as the first line of standard error, then execs the command.
 *
 * @param id also that of its process group
 * @param rest what came behind the line
 */
record PodProcess(int id, byte[] rest) {
  private static final String SAY_ID =
      """
      echo "$$" >&2
      command -v "$1" >/dev/null 2>&1 || { echo "there is no program $1 in the agent" >&2; exit 127; }
      exec "$@"
      """;
  private static final String END =
      """
      kill -s TERM -- "-$1" || exit 0
      for second in 1 2 3 4 5; do sleep 1; kill -s 0 -- "-$1" || exit 0; done
      kill -s KILL -- "-$1"
      """;
  private static final int LONGEST = 10;

  /** Wraps a command so that it prints its PID first. */
  static List<String> saying(List<String> words) {
    return shell(SAY_ID, words);
  }

  /** A command that ends the process with all that it has started. */
  List<String> end() {
    return shell(END, List.of(String.valueOf(id)));
  }

  private static List<String> shell(String script, List<String> arguments) {
    return Stream.concat(Stream.of("/bin/sh", "-c", script, "sh"), arguments.stream()).toList();
  }

  /** Empty if it does not begin with a number. */
  static Optional<PodProcess> parse(byte[] errors) {
    var text = new String(errors, StandardCharsets.ISO_8859_1);
    int end = text.indexOf('\n');
    if (end < 1 || end > LONGEST || !text.substring(0, end).matches("[1-9][0-9]{0,8}")) {
      return Optional.empty();
    }
    return Optional.of(
        new PodProcess(
            Integer.parseInt(text.substring(0, end)),
            text.substring(end + 1).getBytes(StandardCharsets.ISO_8859_1)));
  }
}
