package network.mandala.cli.exec;

import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/** Says how a command ended, where its exit code does not say it. */
final class ExecEnd {
  private static final int NOT_FOUND = 127;

  private ExecEnd() {}

  static int exitCode(String program, ExecEvent.Last end, Console console) {
    switch (end) {
      case ExecEvent.Ended ended -> {
        // It has said itself what there was to say.
      }
      case ExecEvent.NotStarted absent when absent.exitCode() == NOT_FOUND ->
          console.progress("the agent has no program " + program);
      case ExecEvent.NotStarted other ->
          console.progress("%s cannot be started: %s".formatted(program, other.why()));
      case ExecEvent.Stopped stopped ->
          console.progress("%s has ended: %s".formatted(program, stopped.why()));
      case ExecEvent.Lost lost ->
          throw new Failure(
              "the connection was lost, and the command may still be running: " + lost.why());
    }
    return end.exitCode();
  }
}
