package network.mandala.cli.model;

import picocli.CommandLine.Command;

/** The group of commands about files of models. */
@Command(
    name = "model",
    description = "Stores models, which runners serve.",
    subcommands = {PushCommand.class, ListCommand.class})
public final class ModelCommand {}
