package network.mandala.cli.project;

import java.util.Optional;
import network.mandala.cli.connection.DefaultProject;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The project that a read-only command shows: an argument, {@code --project}, or the default. */
public final class ProjectParameter {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROJECT",
      description = "The project (default: $MANDALA_PROJECT).")
  private String argument;

  @Option(
      names = {"-p", "--project"},
      paramLabel = "PROJECT",
      description = "The same as the argument.")
  private String option;

  public String name() {
    if (argument != null && option != null) {
      throw new ParameterException(
          command.commandLine(), "Name the project once: as an argument or with --project");
    }
    return Optional.ofNullable(argument == null ? option : argument)
        .or(() -> DefaultProject.find(command))
        .orElseThrow(
            () ->
                new MissingParameterException(
                    command.commandLine(),
                    command.positionalParameters().getFirst(),
                    "Name a project, or set MANDALA_PROJECT"));
  }
}
