package network.mandala.cli.agent;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mandala.crds.reference.SecretKey;
import network.mandala.manifest.SecretVariable;
import network.mandala.manifest.Service;
import network.mandala.source.BuildPlan;
import network.mandala.source.Found;
import network.mandala.source.Process;

/**
 * What a push asks for.
 *
 * @param manifest null: the source has none, or it does not speak of this agent
 * @param links variables with the URLs of other agents
 */
record RequestedAgent(
    String project, String name, Service manifest, PushFlags flags, Map<String, String> links) {
  RequestedAgent {
    links = Map.copyOf(links);
  }

  static RequestedAgent of(String project, String name, PushFlags flags) {
    return new RequestedAgent(project, name, null, flags, Map.of());
  }

  /** An agent beside this one, of the same source, for another process of it. */
  RequestedAgent running(Process process) {
    var program =
        new ProgramChoice(
                null,
                null,
                null,
                null,
                null,
                process.command(),
                process.listens() ? null : List.of())
            .or(flags.program());
    return new RequestedAgent(
        project, name + "-" + process.name(), manifest, flags.about(program), links);
  }

  boolean needsSource() {
    return manifest == null || manifest.needsSource();
  }

  boolean isBuilt() {
    return manifest == null || manifest.isBuilt();
  }

  /** What is said about the program: now, in the manifest, else by earlier pushes. */
  ProgramChoice program(ManagedFields earlier) {
    return flags.program().or(manifest == null ? earlier.program() : ProgramChoice.of(manifest));
  }

  /**
   * The fields of the Agent that the command line writes.
   *
   * <p>A manifest says everything again each time: what is no longer in it goes. Without one, what
   * an earlier push said and this one does not mention is said again: with server-side apply it
   * would be taken away otherwise. Variables that were given by hand stay in both cases, and win
   * over those of the manifest, until they are unset by hand.
   *
   * @param artifact null when there is no source to build from
   * @param plan of the source; null when an image is run as it is
   */
  Map<String, Object> spec(String artifact, ManagedFields earlier, BuildPlan plan) {
    var spec =
        manifest == null
            ? new LinkedHashMap<String, Object>(Map.of("source", Map.of("artifact", artifact)))
            : manifest.fields(artifact);
    if (plan != null) {
      putProgram(spec, program(earlier), plan);
    }
    putModels(spec, earlier);
    run(earlier).putInSpec(spec);
    var variables = environment(earlier);
    if (!variables.isEmpty()) {
      spec.put("env", variables);
    }
    return spec;
  }

  RunChoice run(ManagedFields earlier) {
    return manifest == null ? flags.run().or(earlier.run()) : flags.run();
  }

  private void putModels(Map<String, Object> spec, ManagedFields earlier) {
    var models = flags.models() == null && manifest == null ? earlier.models() : flags.models();
    if (models != null && models.wanted()) {
      spec.put("models", models.fields());
    } else if (models != null) {
      spec.remove("models");
    }
  }

  private static void putProgram(Map<String, Object> spec, ProgramChoice program, BuildPlan plan) {
    spec.put("runtime", plan.language().word());
    var build = SpecSection.copyOf(spec, "build");
    put(build, "directory", program.directory());
    put(build, "entry", program.entry());
    put(build, "command", program.buildCommand());
    put(build, "builder", program.builder());
    if (!"".equals(program.runtimeVersion())) {
      put(build, "runtimeVersion", plan.version().map(Found::value).orElse(null));
    }
    if (!build.isEmpty()) {
      spec.put("build", build);
    }
    if (!spec.containsKey("healthCheck")) {
      plan.healthCheck().ifPresent(path -> spec.put("healthCheck", Map.of("path", path.value())));
    }
    if (program.command() != null) {
      spec.put("command", StartCommand.of(program.command(), plan.language()));
    }
    if (program.ports() != null) {
      spec.put("ports", program.ports());
    } else if (!spec.containsKey("ports")) {
      plannedPorts(plan).ifPresent(ports -> spec.put("ports", ports));
    }
  }

  /** Empty: it listens where it is told to. */
  static Optional<List<Integer>> plannedPorts(BuildPlan plan) {
    if (!plan.processes().isEmpty() && !plan.processes().getFirst().listens()) {
      return Optional.of(List.of());
    }
    return plan.port().map(port -> List.of(port.value()));
  }

  /** Fields that the next push plans again. */
  Set<String> planned(ManagedFields earlier) {
    var planned = new TreeSet<String>();
    if (program(earlier).runtimeVersion() == null) {
      planned.add("runtimeVersion");
    }
    if (program(earlier).ports() == null) {
      planned.add("ports");
    }
    return planned;
  }

  private static void put(Map<Object, Object> fields, String name, String value) {
    if (value != null) {
      fields.put(name, value);
    }
  }

  /** The variables that the next push may take away without being told to. */
  Set<String> variablesOfManifest(ManagedFields earlier) {
    if (manifest == null) {
      return Set.of();
    }
    var names = new TreeSet<>(manifest.environment().keySet());
    names.addAll(manifest.secretEnv().keySet());
    names.addAll(links.keySet());
    names.removeAll(flags.environment().keySet());
    names.removeAll(flags.secrets().keySet());
    names.removeAll(said(earlier).environment().keySet());
    names.removeAll(said(earlier).secretEnv().keySet());
    return names;
  }

  private Map<String, String> environment(ManagedFields earlier) {
    var variables = new TreeMap<String, String>();
    if (manifest != null) {
      variables.putAll(manifest.environment());
    }
    variables.putAll(said(earlier).environment());
    variables.putAll(links);
    variables.putAll(flags.environment());
    flags.unset().forEach(variables::remove);
    variables.keySet().removeAll(secrets().names(said(earlier)));
    return variables;
  }

  /** What counts of an earlier push: a manifest says its part again. */
  private ManagedFields said(ManagedFields earlier) {
    return manifest == null ? earlier : earlier.byHand();
  }

  private RequestedSecrets secrets() {
    return new RequestedSecrets(name, manifest, flags);
  }

  /** What is to be kept in Secrets. */
  List<SecretVariable> givenSecrets() {
    return secrets().given();
  }

  /**
   * {@code spec.secretEnv}.
   *
   * @param written where {@link #givenSecrets} are
   */
  Map<String, SecretKey> secretEnv(ManagedFields earlier, Map<String, SecretKey> written) {
    return secrets().all(said(earlier), written);
  }

  /** Refuses what cannot work for want of a secret. */
  void requireSecrets(ManagedFields earlier) {
    secrets().requireValues(said(earlier), environment(earlier).keySet());
  }
}
