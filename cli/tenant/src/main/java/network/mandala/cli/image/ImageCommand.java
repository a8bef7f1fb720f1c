package network.mandala.cli.image;

import picocli.CommandLine.Command;

/** The group of commands about images of the provider. */
@Command(
    name = "image",
    description = "Stores the provider's images, which all projects may pull.",
    subcommands = PushCommand.class)
public final class ImageCommand {}
