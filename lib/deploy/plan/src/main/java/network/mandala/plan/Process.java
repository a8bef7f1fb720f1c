package network.mandala.plan;

/**
 * A program that runs as long as its pod does.
 *
 * @param name as a Procfile calls it: {@code web}, {@code worker}
 * @param command for a POSIX shell, in the folder of the program; it may use {@code $PORT}
 * @param listens whether it answers at a port; others are well while they run
 * @param from where the command comes from
 */
public record Process(String name, String command, boolean listens, String from) {
  public static final String WEB = "web";
  public static final String WORKER = "worker";

  public static Process web(Found<String> command) {
    return new Process(WEB, command.value(), true, command.from());
  }

  public static Process worker(Found<String> command) {
    return new Process(WORKER, command.value(), false, command.from());
  }

  public Process withCommand(String other) {
    return new Process(name, other, listens, from);
  }
}
