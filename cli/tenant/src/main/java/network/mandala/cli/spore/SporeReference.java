package network.mandala.cli.spore;

import network.mandala.cli.connection.Target;
import network.mandala.tenant.api.ProjectApi;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Which Spore a command is about: its name, with or without the older flag, and its project. */
final class SporeReference {
  @ArgGroup(exclusive = true, multiplicity = "1")
  private Named named;

  @Mixin private SporeProject project;

  /** Exactly one of them. */
  private static final class Named {
    @Parameters(
        index = "0",
        paramLabel = "NAME",
        description = "Name of the spore, which is also its URL path.")
    private String name;

    @Option(
        names = {"--app", "-app"},
        paramLabel = "NAME",
        description = "Name of the spore, in the Mycelium mesh's syntax.")
    private String app;
  }

  String name() {
    return named.app != null ? named.app : named.name;
  }

  ProjectApi project(Target at) {
    return at.project(project.name(at));
  }
}
