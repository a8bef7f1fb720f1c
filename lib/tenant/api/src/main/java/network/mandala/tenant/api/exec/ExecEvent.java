package network.mandala.tenant.api.exec;

/** An event from a command in a pod. */
public sealed interface ExecEvent {

  /** The last one: nothing comes after it. */
  sealed interface Last extends ExecEvent {
    int exitCode();
  }

  /** Standard output. */
  record Output(byte[] bytes) implements ExecEvent {}

  /** Standard error. */
  record Errors(byte[] bytes) implements ExecEvent {}

  /** It has ended. */
  record Ended(int exitCode) implements Last {}

  /**
   * It has not begun.
   *
   * @param exitCode as a shell has it: 127 for a program that is not there, 126 for one that cannot
   *     be started
   * @param why as the container runtime says it
   */
  record NotStarted(int exitCode, String why) implements Last {}

  /** Somebody else has ended it, or it was ended before it began. */
  record Stopped(int exitCode, String why) implements Last {}

  /** The connection to the pod is lost, and nobody knows how it ended. */
  record Lost(String why) implements Last {
    @Override
    public int exitCode() {
      return 1;
    }
  }
}
