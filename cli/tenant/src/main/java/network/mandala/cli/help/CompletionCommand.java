package network.mandala.cli.help;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Generates shell completion. Needs the whole tree of commands. */
@Command(
    name = "completion",
    description =
        "Prints a shell completion script. Load it in your profile with: source <(mandala completion bash)")
public final class CompletionCommand implements Runnable {
  @Spec private CommandSpec command;

  @Parameters(paramLabel = "SHELL", description = "bash or zsh.")
  private Shell shell;

  private enum Shell {
    BASH,
    ZSH
  }

  @Override
  public void run() {
    var out = command.commandLine().getOut();
    out.print(
        switch (shell) {
          case BASH, ZSH -> AutoComplete.bash(command.root().name(), command.root().commandLine());
        });
    out.flush();
  }
}
