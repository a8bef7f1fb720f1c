package network.mandala.cli.runner;

import picocli.CommandLine.Command;

/** The group of commands about Runners. */
@Command(
    name = "runner",
    description = "Manages runners: pods that serve a model, billed by the token.",
    subcommands = {CreateCommand.class, ListCommand.class, DeleteCommand.class})
public final class RunnerCommand {}
