package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;
import network.mandala.manifest.SecretVariable;
import network.mandala.tenant.api.Variables;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.api.view.Variable;
import network.mandala.tenant.service.push.AppliedConfiguration;
import network.mandala.tenant.service.push.DesiredAgent;
import network.mandala.tenant.service.push.PushAnnotations;
import network.mandala.tenant.service.push.SecretWarning;

/** Changes variables as a push would, so that later pushes keep them and can remove them. */
record VariableService(Scope scope) implements Variables {
  private static final int MAX_VARIABLES = 200;

  @Override
  public List<Variable> list(String agent) {
    return values(agent).stream()
        .map(variable -> new Variable(variable.name(), variable.secret(), null))
        .toList();
  }

  @Override
  public List<Variable> values(String agent) {
    var spec = scope.agent(agent).getSpec();
    var variables = new TreeMap<String, Variable>();
    spec.env().forEach((name, value) -> variables.put(name, new Variable(name, false, value)));
    Stream.concat(spec.secretEnv().keySet().stream(), uploaded(spec).stream())
        .forEach(name -> variables.put(name, new Variable(name, true, null)));
    return List.copyOf(variables.values());
  }

  @Override
  public AgentChange set(String name, Map<String, String> variables, Map<String, String> secrets) {
    TenantError.require(
        Collections.disjoint(variables.keySet(), secrets.keySet()),
        "a name is given as a variable and as a secret: leave one of them out");
    check(variables);
    var before = scope.agent(name);
    if (!variables.isEmpty()) {
      requireUnpinned(before);
    }
    var notes = new ArrayList<String>();
    SecretWarning.warning(variables).ifPresent(notes::add);
    Stream.concat(variables.keySet().stream(), secrets.keySet().stream())
        .filter(variable -> variable.equals("PORT") || variable.startsWith("MANDALA_"))
        .forEach(
            variable ->
                notes.add("warning: " + variable + " is reserved; Mandala may override it"));
    var references = store(name, secrets);
    var applied = Scope.retry("agent " + name, () -> apply(name, variables, references));
    return removeOthers(applied, variables.keySet(), secrets.keySet(), Set.of(), notes);
  }

  @Override
  public AgentChange unset(String name, Set<String> names) {
    var agent = scope.agent(name);
    requireUnpinned(agent);
    var spec = agent.getSpec();
    var notes = new ArrayList<String>();
    for (var variable : new TreeSet<>(names)) {
      if (PushAnnotations.variablesOfManifest(agent).contains(variable)) {
        notes.add(variable + " returns with the next push unless you remove it from the manifest");
      } else if (!spec.env().containsKey(variable)
          && !spec.secretEnv().containsKey(variable)
          && !uploaded(spec).contains(variable)) {
        notes.add("agent %s has no variable %s".formatted(name, variable));
      }
    }
    return removeOthers(agent, Set.of(), Set.of(), names, notes);
  }

  Map<String, SecretKey> store(String agent, Map<String, String> secrets) {
    check(secrets);
    return scope
        .writer()
        .storeSecrets(
            scope.project(),
            secrets.entrySet().stream()
                .map(secret -> new SecretVariable(agent, secret.getKey(), secret.getValue()))
                .toList())
        .orElseThrow(scope::notReady);
  }

  /** Removes what is unset or has changed its kind, whichever writer owns it. */
  AgentChange removeOthers(
      Agent agent,
      Set<String> variables,
      Set<String> secrets,
      Set<String> unset,
      List<String> notes) {
    var spec = agent.getSpec();
    var patch = Json.object();
    spec.env().keySet().stream()
        .filter(name -> unset.contains(name) || secrets.contains(name))
        .forEach(name -> patch.withObjectProperty("env").putNull(name));
    spec.secretEnv().keySet().stream()
        .filter(
            name -> !secrets.contains(name) && (unset.contains(name) || variables.contains(name)))
        .forEach(name -> patch.withObjectProperty("secretEnv").putNull(name));
    for (var source : uploaded(spec)) {
      if (unset.contains(source)) {
        patch.putPOJO(
            "envFrom",
            spec.envFrom().stream().filter(other -> !DesiredAgent.isUploaded(other)).toList());
      } else if (!unset.isEmpty()) {
        notes.add(
            "an older client's upload may still set these; to remove all of its variables, unset "
                + source);
      }
    }
    var fields =
        Stream.of(variables, secrets, unset)
            .flatMap(Set::stream)
            .sorted()
            .flatMap(name -> Stream.of("/env/" + name, "/secretEnv/" + name));
    return new AgentChange(
        patch.isEmpty() ? agent : scope.mergeSpec(agent, patch),
        Stream.concat(fields, Stream.of("/release")).toList(),
        notes);
  }

  private Agent apply(String name, Map<String, String> variables, Map<String, SecretKey> secrets) {
    scope.adopt(name);
    var agents =
        scope
            .client()
            .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(Agent.class))
            .inNamespace(scope.namespace());
    var applied = AppliedConfiguration.of(agents.withName(name).require());
    var env = applied.withObject("/spec/env").remove(secrets.keySet());
    var secretEnv = applied.withObject("/spec/secretEnv").remove(variables.keySet());
    variables.forEach(env::put);
    secrets.forEach(secretEnv::putPOJO);
    var annotations = applied.withObject("/metadata/annotations");
    PushAnnotations.setByHand(annotations, variables.keySet());
    PushAnnotations.setByHand(annotations, secrets.keySet());
    var written =
        agents
            .resource(Json.PLAIN.convertValue(applied, GenericKubernetesResource.class))
            .fieldManager(scope.manager().name())
            .forceConflicts()
            .serverSideApply();
    return scope.client().getKubernetesSerialization().convertValue(written, Agent.class);
  }

  private static List<String> uploaded(AgentSpec spec) {
    return spec.envFrom().stream()
        .filter(DesiredAgent::isUploaded)
        .map(source -> source.secretRef().name())
        .toList();
  }

  private static void check(Map<String, String> values) {
    TenantError.require(
        values.size() <= MAX_VARIABLES,
        "an agent has at most %d variables".formatted(MAX_VARIABLES));
    try {
      values.forEach(SecretVariable::check);
    } catch (IllegalArgumentException e) {
      throw new TenantError(ErrorCode.INVALID, e.getMessage(), e);
    }
  }

  private static void requireUnpinned(Agent agent) {
    if (agent.getSpec().release() != null) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "agent %1$s is rolled back to %2$s and keeps that release's variables, so nothing has changed. Push with --env or --unset, set the value with --secret, or first run 'mandala agent rollback %1$s --to newest'"
              .formatted(agent.getMetadata().getName(), agent.getSpec().release()));
    }
  }
}
