package network.mandala.cli.exec;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.service.exec.CommandPipe;
import network.mandala.terminal.Console;

/**
 * Runs commands in one pod.
 *
 * @param pod null for the agent's newest ready one
 */
public record PodShell(ProjectApi project, String agent, String pod) {
  /** With the streams of this process. Returns the exit code. */
  public int run(List<String> command, boolean terminal, Console console) {
    try (var session = project.api().exec(project.name(), agent, pod, command, terminal)) {
      var copier = StreamCopier.ofProcess();
      return ExecEnd.exitCode(
          command.isEmpty() ? "sh" : command.getFirst().replaceFirst("^.*/(?=.)", ""),
          terminal ? copier.onTerminal(session) : copier.plain(session),
          console);
    }
  }

  /** As {@link CommandPipe#run}. */
  public String pipe(List<String> command, CommandPipe.Input input, OutputStream output)
      throws IOException {
    return new CommandPipe(project, agent, pod).run(command, input, output);
  }

  /** As {@link CommandPipe#download}. */
  public String download(List<String> command, OutputStream output) throws IOException {
    return new CommandPipe(project, agent, pod).download(command, output);
  }
}
