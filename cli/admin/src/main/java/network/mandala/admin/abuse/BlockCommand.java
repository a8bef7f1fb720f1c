package network.mandala.admin.abuse;

import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Sets a Project's {@code spec.block}. */
@Command(
    name = "block",
    description = "Stops a project's workloads, routes, keys and tokens, and keeps its data.")
public final class BlockCommand implements Runnable {
  @Spec private CommandSpec command;
  @Mixin private BlockChange change;

  @Option(
      names = "--reason",
      required = true,
      paramLabel = "TEXT",
      description = "One line of up to 500 characters. Members see it; visitors do not.")
  private String reason;

  @Override
  public void run() {
    var problem = ProjectBlock.problemWith(reason);
    if (problem.isPresent()) {
      throw new ParameterException(command.commandLine(), "--reason " + problem.get());
    }
    change.run(
        (client, name) -> {
          var project = ProjectBlock.set(client, FieldManager.CLI, name, reason);
          // An older CRD drops the field without an error.
          if (!ProjectBlock.isBlocked(project)) {
            throw new Failure("this installation cannot block projects yet: upgrade it");
          }
          return project;
        },
        "is blocked: its workloads are stopping, and its data is kept");
  }
}
