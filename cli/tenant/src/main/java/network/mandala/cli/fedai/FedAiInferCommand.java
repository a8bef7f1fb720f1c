package network.mandala.cli.fedai;

import network.mandala.cli.infer.InferCommand;
import picocli.CommandLine.Command;

/** {@code mandala infer} for scripts that were written for fed-ai, and so pass no --node-key. */
@Command(
    name = "infer",
    description = "Sends a signed prompt to a router or node, and prints the signed answer.")
final class FedAiInferCommand extends InferCommand {
  @Override
  protected boolean acceptsUnknownSigner() {
    return true;
  }
}
