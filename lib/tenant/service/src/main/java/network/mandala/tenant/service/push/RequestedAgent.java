package network.mandala.tenant.service.push;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mandala.crds.reference.SecretKey;
import network.mandala.manifest.Service;
import network.mandala.plan.Language;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.PlanFacts;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.api.request.RunChoice;
import network.mandala.tenant.api.request.SpecSection;

/**
 * What a push asks for.
 *
 * @param manifest null: the source has none, or it does not speak of this agent
 * @param links variables with the URLs of other agents
 */
public record RequestedAgent(
    String project, String name, Service manifest, PushFlags flags, Map<String, String> links) {
  public RequestedAgent {
    links = Map.copyOf(links);
  }

  public static RequestedAgent of(String project, String name, PushFlags flags) {
    return new RequestedAgent(project, name, null, flags, Map.of());
  }

  public boolean needsSource() {
    return manifest == null || manifest.needsSource();
  }

  public boolean isBuilt() {
    return manifest == null || manifest.isBuilt();
  }

  /** What is said about the program: now, in the manifest, else by earlier pushes. */
  public ProgramChoice program(RememberedOptions earlier) {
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
  public Map<String, Object> spec(String artifact, RememberedOptions earlier, PlanFacts plan) {
    var spec =
        manifest == null
            ? new LinkedHashMap<String, Object>(
                Map.of("source", Collections.singletonMap("artifact", artifact)))
            : manifest.fieldsOfAgent(name, artifact);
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

  public RunChoice run(RememberedOptions earlier) {
    return manifest == null ? flags.run().or(earlier.run()) : flags.run();
  }

  private void putModels(Map<String, Object> spec, RememberedOptions earlier) {
    var models = flags.models() == null && manifest == null ? earlier.models() : flags.models();
    if (models != null && models.wanted()) {
      spec.put("models", models.fields());
    } else if (models != null) {
      spec.remove("models");
    }
  }

  /** For a repository, which is planned in the cluster: only what a person says. */
  void putChoices(Map<String, Object> spec, RememberedOptions earlier) {
    var program = program(earlier);
    var language =
        program.builder() != null
            ? Optional.of(Language.BUILDPACKS)
            : Optional.ofNullable(program.runtime()).flatMap(Language::parse);
    putProgram(
        spec,
        program,
        new PlanFacts(language.orElse(Language.NODE), program.runtimeVersion(), null, null, false));
    if (language.isEmpty()) {
      spec.remove("runtime");
    }
    if (spec.get("build") instanceof Map<?, ?> build) {
      build.remove("directory");
    }
  }

  private static void putProgram(Map<String, Object> spec, ProgramChoice program, PlanFacts plan) {
    spec.put("runtime", plan.language().word());
    var build = SpecSection.copyOf(spec, "build");
    put(build, "directory", program.directory());
    put(build, "entry", program.entry());
    put(build, "command", program.buildCommand());
    put(build, "builder", program.builder());
    if (!"".equals(program.runtimeVersion())) {
      put(build, "runtimeVersion", plan.version());
    }
    if (!build.isEmpty()) {
      spec.put("build", build);
    }
    if (!spec.containsKey("healthCheck")) {
      Optional.ofNullable(plan.healthCheck())
          .ifPresent(path -> spec.put("healthCheck", Map.of("path", path)));
    }
    if (program.command() != null) {
      spec.put("command", StartCommand.of(program.command(), plan.language()));
    }
    if (program.ports() != null) {
      spec.put("ports", program.ports());
    } else if (!spec.containsKey("ports")) {
      Optional.ofNullable(plan.ports()).ifPresent(ports -> spec.put("ports", ports));
    }
  }

  private static void put(Map<Object, Object> fields, String name, String value) {
    if (value != null) {
      fields.put(name, value);
    }
  }

  /** The variables that the next push may take away without being told to. */
  public Set<String> variablesOfManifest(RememberedOptions earlier) {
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

  private Map<String, String> environment(RememberedOptions earlier) {
    var variables = new TreeMap<String, String>();
    if (manifest != null) {
      variables.putAll(manifest.environment());
    }
    variables.putAll(said(earlier).environment());
    variables.putAll(links);
    variables.putAll(flags.environment());
    flags.unset().forEach(variables::remove);
    variables.keySet().removeAll(secretNames(earlier));
    return variables;
  }

  /** What counts of an earlier push: a manifest says its part again. */
  private RememberedOptions said(RememberedOptions earlier) {
    return manifest == null ? earlier : earlier.byHand();
  }

  /**
   * {@code spec.secretEnv}. The secrets of earlier pushes stay until they are given again, given in
   * the open, or unset.
   *
   * @param written where the secrets of this push are
   */
  public Map<String, SecretKey> secretEnv(
      RememberedOptions earlier, Map<String, SecretKey> written) {
    var variables = new TreeMap<String, SecretKey>();
    if (manifest != null) {
      variables.putAll(manifest.secretEnv());
    }
    variables.keySet().removeAll(said(earlier).environment().keySet());
    variables.putAll(said(earlier).secretEnv());
    variables.keySet().removeAll(flags.environment().keySet());
    variables.keySet().removeAll(flags.unset());
    variables.putAll(written);
    return variables;
  }

  private Set<String> secretNames(RememberedOptions earlier) {
    var names = new TreeSet<>(secretEnv(earlier, Map.of()).keySet());
    names.addAll(flags.secrets().keySet());
    return names;
  }

  /** Refuses a push without a value that the manifest leaves to the person. */
  public void requireSecrets(RememberedOptions earlier) {
    var missing = new TreeSet<>(manifest == null ? Set.of() : manifest.secrets());
    missing.removeAll(secretNames(earlier));
    missing.removeAll(environment(earlier).keySet());
    TenantError.require(
        missing.isEmpty(),
        "agent %s needs secrets that it was never given: add --secret %s"
            .formatted(name, String.join(" --secret ", missing)));
  }
}
