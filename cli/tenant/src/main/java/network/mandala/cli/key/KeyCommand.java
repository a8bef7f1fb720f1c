package network.mandala.cli.key;

import picocli.CommandLine.Command;

/** The group of commands about API keys. */
@Command(
    name = "key",
    description =
        "Manages API keys (mk_...) for OpenAI clients, billed to a project. For keys "
            + "that sign calls to /infer, see 'mandala signing-key'.",
    subcommands = {CreateCommand.class, ListCommand.class, RevokeCommand.class, AdoptCommand.class})
public final class KeyCommand {}
