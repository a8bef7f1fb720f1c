package network.mandala.mesh;

import network.mandala.cli.spore.BuildCommand;
import network.mandala.cli.spore.PublishCommand;
import picocli.CommandLine.Command;

/** The group of the Mycelium mesh's commands. */
@Command(
    name = "mesh",
    description = "Builds, publishes and runs spores without a cluster. Also called mesh.",
    mixinStandardHelpOptions = true,
    subcommands = {BuildCommand.class, PublishCommand.class, RunCommand.class, IdCommand.class})
public final class MeshCommand {}
