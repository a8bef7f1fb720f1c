package network.mandala.tenant.service.push;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentAnnotations;
import network.mandala.crds.reference.EnvSource;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;
import network.mandala.manifest.Service;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Push;
import network.mandala.tenant.api.request.RunChoice;

/**
 * What a push makes of an Agent.
 *
 * @param before null for a new agent
 */
public record DesiredAgent(RequestedAgent requested, Push push, Agent before) {
  /** Older clients' uploads keep their variables in such Secrets, which nobody here can read. */
  public static final String UPLOADED_VARIABLES = "mandala-bridge-manifest-";

  /** Refuses a push whose parts do not fit together. */
  public static RequestedAgent requested(String project, String agent, Push push) {
    var requested =
        new RequestedAgent(
            project,
            agent,
            push.manifest() == null ? null : service(push),
            push.flags(),
            push.links());
    TenantError.require(
        !requested.needsSource() || push.artifact() != null,
        "the push needs the artifact of its source");
    TenantError.require(
        requested.isBuilt() == (push.plan() != null),
        "a source needs a plan, and an image takes none");
    return requested;
  }

  private static Service service(Push push) {
    return push.manifest().read().services().stream()
        .filter(service -> push.service() == null || service.name().equals(push.service()))
        .findFirst()
        .orElseThrow(
            () ->
                new TenantError(
                    ErrorCode.INVALID, "the manifest has no service " + push.service()));
  }

  /**
   * The fields to apply.
   *
   * @param secrets where the secrets of this push are stored
   * @param projectSecrets the variables that all agents get
   */
  public Map<String, Object> spec(Map<String, SecretKey> secrets, List<String> projectSecrets) {
    var earlier = ManagedFields.of(before);
    requested.requireSecrets(earlier);
    var spec = requested.spec(push.artifact(), earlier, push.plan());
    if (needsSessionAffinity(earlier, spec)) {
      new RunChoice(null, true, null).putInSpec(spec);
    }
    spec.put("secretEnv", requested.secretEnv(earlier, secrets));
    if (!projectSecrets.isEmpty()
        || (before != null && ManagedFields.owned(before).path("f:spec").has("f:envFrom"))) {
      var kept = sources().filter(source -> requested.manifest() == null || !isUploaded(source));
      var added =
          projectSecrets.stream()
              .map(
                  name ->
                      Json.PLAIN.convertValue(
                          Map.of("secretRef", Map.of("name", name)), EnvSource.class));
      spec.put("envFrom", Stream.concat(kept, added).distinct().toList());
    }
    return spec;
  }

  public Map<String, String> annotations(String caller, long generation) {
    var earlier = ManagedFields.of(before);
    var annotations =
        PushAnnotations.of(
            caller, generation, requested.variablesOfManifest(earlier), requested.planned(earlier));
    if (push.withoutCompilers() && push.artifact() != null) {
      annotations.put(AgentAnnotations.WITHOUT_COMPILERS, push.artifact());
    }
    // It marks the agents that get the variables of /api/v1.
    Optional.ofNullable(before)
        .map(agent -> agent.getMetadata().getAnnotations().get(AgentAnnotations.DEPLOYMENT))
        .ifPresent(id -> annotations.put(AgentAnnotations.DEPLOYMENT, id));
    return annotations;
  }

  public List<String> notes() {
    var notes = new ArrayList<String>();
    SecretWarning.warning(push.flags().environment()).ifPresent(notes::add);
    if (before != null && before.getSpec().release() != null) {
      notes.add(
          "the agent was pinned to release "
              + before.getSpec().release()
              + "; this push removes the pin");
    }
    if (requested.manifest() != null && sources().anyMatch(DesiredAgent::isUploaded)) {
      notes.add(
          "this push replaces the variables of an older client's upload; set again any that were given with --env");
    }
    return notes;
  }

  public static boolean isUploaded(EnvSource source) {
    return source.secretRef() != null && source.secretRef().name().startsWith(UPLOADED_VARIABLES);
  }

  private Stream<EnvSource> sources() {
    return before == null ? Stream.empty() : before.getSpec().envFrom().stream();
  }

  /** Where nobody has decided it, the packages of a web server do. */
  private boolean needsSessionAffinity(ManagedFields earlier, Map<String, Object> spec) {
    var run = requested.run(earlier);
    return requested.manifest() == null
        && push.plan().keepsSessions()
        && run.schedule() == null
        && run.sessionAffinity() == null
        && (before == null || before.getSpec().scaling().sessionAffinity() == null)
        && !List.of().equals(spec.get("ports"));
  }
}
