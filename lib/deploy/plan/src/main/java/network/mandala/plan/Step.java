package network.mandala.plan;

/**
 * One command of a build, for a POSIX shell, in the folder of the program.
 *
 * @param from the file that it comes from
 */
public record Step(Kind kind, String command, String from) {

  /** What a step is for: it decides what is said when it fails. */
  public enum Kind {
    /** Fetches what the program depends on. */
    INSTALL,
    /** Runs what the program's own files say. */
    BUILD,
    /** Takes away what only the build needed. */
    PRUNE
  }

  public static Step install(String command, String from) {
    return new Step(Kind.INSTALL, command, from);
  }

  public static Step build(String command, String from) {
    return new Step(Kind.BUILD, command, from);
  }

  public static Step prune(String command, String from) {
    return new Step(Kind.PRUNE, command, from);
  }
}
