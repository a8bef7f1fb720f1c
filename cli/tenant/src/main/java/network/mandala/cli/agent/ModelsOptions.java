package network.mandala.cli.agent;

import network.mandala.cli.ledger.SatoshisConverter;
import network.mandala.tenant.api.request.ModelsChoice;
import network.mandala.terminal.Failure;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** Options about the models that an agent calls. */
final class ModelsOptions {
  @Option(
      names = "--models",
      arity = "0..1",
      fallbackValue = "",
      paramLabel = "SATOSHIS",
      converter = WantedModels.class,
      description =
          "Give the agent access to the installation's models through OPENAI_BASE_URL and"
              + " OPENAI_API_KEY. --models=5000 sets a daily budget in satoshis. Later pushes "
              + "keep it, unless a manifest describes the agent.")
  private ModelsChoice wanted;

  @Option(names = "--no-models", description = "Remove the agent's access to models.")
  private boolean none;

  /** Null: nothing is said. */
  ModelsChoice choice() {
    if (none && wanted != null) {
      throw new Failure("--models and --no-models exclude each other: leave one out");
    }
    return none ? new ModelsChoice(false, null) : wanted;
  }

  /** Reads the daily budget that may follow {@code --models}. */
  static final class WantedModels implements ITypeConverter<ModelsChoice> {
    @Override
    public ModelsChoice convert(String budget) {
      return new ModelsChoice(
          true, budget.isEmpty() ? null : new SatoshisConverter().convert(budget).value());
    }
  }
}
