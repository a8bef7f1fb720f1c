package network.mandala.cli.fedai;

import network.mandala.cli.infer.InferenceQuoteCommand;
import network.mandala.cli.infer.ReceiptCommand;
import picocli.CommandLine.Command;

/** The group of commands that users of fed-ai know. */
@Command(
    name = "fedai",
    description = "Calls and describes nodes of the fed-ai network. Also called fedai and fed-ai.",
    subcommands = {
      GenKeysCommand.class,
      SetupCommand.class,
      InferenceQuoteCommand.class,
      FedAiInferCommand.class,
      ReceiptCommand.class,
      RelaysCommand.class,
      ProfileCommand.class,
      BenchCommand.class,
      RecommendCommand.class,
      ManifestCommand.class
    })
public final class FedAiCommand {}
