package network.mandala.cli.infer;

import picocli.CommandLine.Command;

/** The group of commands about keys of inference. */
@Command(
    name = "signing-key",
    aliases = "keys",
    description =
        "Manages signing keys for 'mandala infer'. For API keys of OpenAI clients, see "
            + "'mandala key'.",
    subcommands = {KeysGenCommand.class, KeysShowCommand.class})
public final class KeysCommand {}
