package network.mandala.tenant.service.push;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mandala.agent.spec.FieldOrigins;
import network.mandala.agent.spec.FieldSet;
import network.mandala.agent.spec.MarkReader;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.reference.SecretKey;
import network.mandala.tenant.api.request.ModelsChoice;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.RunChoice;

/**
 * The values that an Agent's {@link FieldOrigins} ascribe to earlier pushes, in the form of
 * options. A manifest may have given them.
 *
 * @param program what pushes said about it, not what was planned from its files
 * @param fromManifest the variables that a manifest gave, not a person
 * @param models null: no push spoke of them
 * @param secretEnv where the values of variables are that nobody may read
 */
public record RememberedOptions(
    ProgramChoice program,
    Map<String, String> environment,
    Set<String> fromManifest,
    ModelsChoice models,
    Map<String, SecretKey> secretEnv,
    RunChoice run) {
  private static final RememberedOptions NONE =
      new RememberedOptions(ProgramChoice.NONE, Map.of(), Set.of(), null, Map.of(), RunChoice.NONE);

  /** {@code agent} may be null: there was none. */
  public static RememberedOptions of(Agent agent) {
    if (agent == null) {
      return NONE;
    }
    var origins = MarkReader.read(agent);
    var spec = agent.getSpec();
    var repeatable = origins.repeatable();
    var pushed = origins.owners().pushed().at("spec");
    var run = RunChoice.of(spec);
    return new RememberedOptions(
        program(spec, repeatable),
        within(spec.env(), pushed.at("env")),
        origins.plannedVariables(),
        repeatable.contains("models") ? ModelsChoice.of(spec.models()) : null,
        within(spec.secretEnv(), pushed.at("secretEnv")),
        new RunChoice(
            repeatable.contains("schedule") ? run.schedule() : null,
            repeatable.contains("scaling.sessionAffinity") ? run.sessionAffinity() : null,
            repeatable.contains("resources.memory") ? run.memory() : null));
  }

  /** What --port or --no-port said for the image of an agent, which may be null; else empty. */
  public static Optional<List<Integer>> portsOfImage(Agent agent) {
    return MarkReader.read(agent).lastPush().contains(FieldOrigins.Fact.IMAGE_PORTS_GIVEN)
        ? Optional.of(agent.getSpec().ports())
        : Optional.empty();
  }

  /** Without the variables that came from a manifest. */
  public RememberedOptions byHand() {
    var variables = new TreeMap<>(environment);
    variables.keySet().removeAll(fromManifest);
    var secrets = new TreeMap<>(secretEnv);
    secrets.keySet().removeAll(fromManifest);
    return new RememberedOptions(program, variables, Set.of(), models, secrets, run);
  }

  /** Without the options that these keys of a plan file take the place of. */
  RememberedOptions without(Set<String> keys) {
    return new RememberedOptions(
        program.without(keys),
        environment,
        fromManifest,
        models,
        secretEnv,
        new RunChoice(
            keys.contains("schedule") ? null : run.schedule(),
            run.sessionAffinity(),
            keys.contains("memory") ? null : run.memory()));
  }

  private static <V> Map<String, V> within(Map<String, V> variables, FieldSet fields) {
    var kept = new TreeMap<>(variables);
    kept.keySet().removeIf(name -> !fields.has(name));
    return kept;
  }

  private static ProgramChoice program(AgentSpec spec, Set<String> repeatable) {
    var build = spec.build();
    var command = spec.command();
    return new ProgramChoice(
        null,
        repeatable.contains("build.runtimeVersion") ? build.runtimeVersion() : null,
        null,
        repeatable.contains("build.entry") ? build.entry() : null,
        repeatable.contains("build.command") ? build.command() : null,
        repeatable.contains("command") && StartCommand.isForShell(command)
            ? command.getLast()
            : null,
        repeatable.contains("ports") ? spec.ports() : null,
        repeatable.contains("build.builder") ? build.builder() : null);
  }
}
