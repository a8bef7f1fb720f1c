package network.mandala.tenant.api.request;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What a person says on the command line about what is pushed; it wins over a manifest.
 *
 * @param environment on top of the variables of earlier pushes
 * @param secrets variables too, whose values nobody may read
 * @param unset variables to take away
 * @param models null: nothing is said about them
 */
public record PushFlags(
    ProgramChoice program,
    Map<String, String> environment,
    Map<String, String> secrets,
    Set<String> unset,
    ModelsChoice models,
    RunChoice run) {
  public static final PushFlags NONE =
      new PushFlags(ProgramChoice.NONE, Map.of(), Map.of(), Set.of(), null, RunChoice.NONE);

  public PushFlags {
    program = Objects.requireNonNullElse(program, ProgramChoice.NONE);
    environment = environment == null ? Map.of() : Map.copyOf(environment);
    secrets = secrets == null ? Map.of() : Map.copyOf(secrets);
    unset = unset == null ? Set.of() : Set.copyOf(unset);
    run = Objects.requireNonNullElse(run, RunChoice.NONE);
  }

  /** The same variables, models and memory for another program. */
  public PushFlags about(ProgramChoice other) {
    return new PushFlags(
        other, environment, secrets, unset, models, new RunChoice(null, null, run.memory()));
  }
}
