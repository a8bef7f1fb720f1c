package network.mandala.cli.agent;

import java.util.Map;
import java.util.Set;

/**
 * What a person says on the command line about what is pushed; it wins over a manifest.
 *
 * @param environment on top of the variables of earlier pushes
 * @param secrets variables too, whose values nobody may read
 * @param unset variables to take away
 * @param models null: nothing is said about them
 */
record PushFlags(
    ProgramChoice program,
    Map<String, String> environment,
    Map<String, String> secrets,
    Set<String> unset,
    ModelsChoice models,
    RunChoice run) {
  static final PushFlags NONE =
      new PushFlags(ProgramChoice.NONE, Map.of(), Map.of(), Set.of(), null, RunChoice.NONE);

  PushFlags {
    environment = Map.copyOf(environment);
    secrets = Map.copyOf(secrets);
    unset = Set.copyOf(unset);
  }

  /** The same variables, models and memory for another program. */
  PushFlags about(ProgramChoice other) {
    return new PushFlags(
        other, environment, secrets, unset, models, new RunChoice(null, null, run.memory()));
  }
}
