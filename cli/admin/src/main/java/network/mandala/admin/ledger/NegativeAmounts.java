package network.mandala.admin.ledger;

import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;

/** Lets a command read -500 as an amount, and not as an unknown option. */
final class NegativeAmounts implements IModelTransformer {
  @Override
  public CommandSpec transform(CommandSpec command) {
    command.parser().unmatchedOptionsArePositionalParams(true);
    return command;
  }
}
