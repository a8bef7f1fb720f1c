package network.mandala.mesh;

import picocli.CommandLine.Command;

/** The group of the Mycelium mesh's commands. The command line inserts build and publish. */
@Command(
    name = "mesh",
    description = "Builds, publishes and runs spores without a cluster. Also called mesh.",
    subcommands = {RunCommand.class, IdCommand.class})
public final class MeshCommand {}
