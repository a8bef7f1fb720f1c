package network.mandala.cli.agent;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.OptimisticUpdate;
import network.mandala.kubernetes.agent.AgentWriter;
import network.mandala.manifest.SecretVariable;

/** Changes an Agent's variables as a push would, so that later pushes keep and can remove them. */
record AgentVariables(KubernetesClient client, Agent agent, Console console) {
  Agent set(Map<String, String> variables, Map<String, String> secrets) {
    SecretWarning.warning(variables).ifPresent(console::progress);
    variables.keySet().stream()
        .filter(name -> name.equals("PORT") || name.startsWith("MANDALA_"))
        .forEach(
            name -> console.progress("warning: " + name + " is reserved; Mandala may override it"));
    var references = store(secrets);
    if (OptimisticUpdate.retry(() -> Optional.of(apply(variables, references))).isEmpty()) {
      throw new Failure("agent " + name() + " is being changed by others: try again");
    }
    // Another writer may own a variable of the same name and the other kind.
    return remove(secrets.keySet(), variables.keySet());
  }

  Agent unset(Set<String> names) {
    for (var variable : names) {
      if (!agent.getSpec().env().containsKey(variable)
          && !agent.getSpec().secretEnv().containsKey(variable)) {
        console.progress("agent %s has no variable %s".formatted(name(), variable));
      } else if (PushAnnotations.variablesOfManifest(agent).contains(variable)) {
        console.progress(
            variable + " returns with the next push unless you remove it from the manifest");
      }
    }
    return remove(names, names);
  }

  private Map<String, SecretKey> store(Map<String, String> secrets) {
    var project = Agents.project(agent);
    var values =
        secrets.entrySet().stream()
            .map(secret -> new SecretVariable(name(), secret.getKey(), secret.getValue()))
            .toList();
    return new AgentWriter(client, FieldManager.CLI, agent.getMetadata().getNamespace())
        .storeSecrets(project, values)
        .orElseThrow(
            () ->
                new Failure(
                    "project %s is not ready to store secrets: see 'mandala project get %s'"
                        .formatted(project, project)));
  }

  private GenericKubernetesResource apply(
      Map<String, String> variables, Map<String, SecretKey> secrets) {
    var agents =
        client
            .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(Agent.class))
            .inNamespace(agent.getMetadata().getNamespace());
    var applied = AppliedConfiguration.of(agents.withName(name()).require());
    var env = applied.withObject("/spec/env").remove(secrets.keySet());
    var secretEnv = applied.withObject("/spec/secretEnv").remove(variables.keySet());
    variables.forEach(env::put);
    secrets.forEach(secretEnv::putPOJO);
    var annotations = applied.withObject("/metadata/annotations");
    PushAnnotations.setByHand(annotations, variables.keySet());
    PushAnnotations.setByHand(annotations, secrets.keySet());
    return agents
        .resource(Json.PLAIN.convertValue(applied, GenericKubernetesResource.class))
        .fieldManager(FieldManager.CLI.name())
        .forceConflicts()
        .serverSideApply();
  }

  private Agent remove(Set<String> variables, Set<String> secrets) {
    var spec = Json.object();
    variables.stream()
        .filter(agent.getSpec().env()::containsKey)
        .forEach(name -> spec.withObjectProperty("env").putNull(name));
    secrets.stream()
        .filter(agent.getSpec().secretEnv()::containsKey)
        .forEach(name -> spec.withObjectProperty("secretEnv").putNull(name));
    if (agent.getSpec().release() != null) {
      console.progress(
          "the agent is rolled back and keeps that release's plain variables until a push or 'mandala agent rollback --to newest'");
    }
    return FieldManager.CLI.merge(client.resource(agent), Map.of("spec", spec));
  }

  private String name() {
    return agent.getMetadata().getName();
  }
}
