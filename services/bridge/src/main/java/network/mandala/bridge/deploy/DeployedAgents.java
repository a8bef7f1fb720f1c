package network.mandala.bridge.deploy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.bridge.environment.Environments;
import network.mandala.bridge.project.ProjectNamespace;
import network.mandala.crds.Api;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.identity.PublicKey;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.OptimisticUpdate;
import network.mandala.kubernetes.admission.Rejection;
import network.mandala.runtime.http.Refusal;
import network.mandala.tenant.service.data.AgentUpdate;
import network.mandala.tenant.service.data.AgentWriter;
import network.mandala.tenant.service.data.DataGuard;
import network.mandala.tenant.service.push.RememberedOptions;

/** Writes the Agents of deployments: their specs, and which variables they are given. */
public final class DeployedAgents {
  private static final String ENV_FROM = "envFrom";

  private final KubernetesClient client;
  private final Environments environments;

  public DeployedAgents(KubernetesClient client, Environments environments) {
    this.client = client;
    this.environments = environments;
  }

  /** Writes the deployment's Agent, with the project's current variables. */
  void apply(Project project, ReleaseRequest deployment) {
    if (!OptimisticUpdate.succeeds(() -> tryApply(project, deployment))) {
      throw Refusal.of(409, "The settings were changed concurrently; try again");
    }
  }

  /** False if the variables changed meanwhile: this write may have replaced newer ones. */
  private boolean tryApply(Project project, ReleaseRequest deployment) {
    var given = environments.forPods(project);
    var requested = deployment.requested();
    var writer = writer(project);
    var update = update(project, requested.agent(), spec(requested, given));
    try {
      var _ =
          writer.push(requested.agent(), update, generation -> annotations(deployment, generation));
    } catch (KubernetesClientException e) {
      if (Rejection.messageOf(e).isEmpty()) {
        throw e;
      }
      // The project changed after the upload was accepted. The Agent's conditions will say why.
      var _ =
          writer.push(
              requested.agent(),
              update,
              generation -> warnOnly(annotations(deployment, generation)));
    }
    return environments.forPods(project).equals(given);
  }

  /** Why admission would reject the Agent; empty if it would not, or cannot be asked now. */
  Optional<String> findRejection(Project project, RequestedAgent requested) {
    try {
      writer(project)
          .dryRun(requested.agent(), update(project, requested.agent(), requested.spec()));
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return Rejection.messageOf(e);
    }
  }

  /** What an upload with this spec makes of the Agent as it is now. */
  AgentUpdate update(Project project, String name, Map<String, Object> spec) {
    var before = agent(project, name).get();
    return AgentUpdate.ofUpload(
        FieldManager.BRIDGE, before, spec, RememberedOptions.of(before).byHand().environment());
  }

  private AgentWriter writer(Project project) {
    return new AgentWriter(client, FieldManager.BRIDGE, ProjectNamespace.of(project));
  }

  DataGuard dataGuard(Project project) {
    return new DataGuard(client, FieldManager.BRIDGE, ProjectNamespace.of(project));
  }

  private static Map<String, String> warnOnly(Map<String, String> annotations) {
    var all = new HashMap<>(annotations);
    all.put(ResourceAnnotations.ADMISSION, Api.ADMISSION_WARN);
    return all;
  }

  private static Map<String, String> annotations(ReleaseRequest deployment, long generation) {
    var annotations = AgentWriter.author(deployment.creator(), generation);
    var source = source(deployment.requested());
    annotations.put(ResourceAnnotations.SOURCE_PUSHED_BY, source + " " + deployment.creator());
    annotations.put(ResourceAnnotations.DEPLOYMENT, deployment.id());
    annotations.put(ResourceAnnotations.DEPLOYMENT_SOURCE, source);
    return annotations;
  }

  static String source(RequestedAgent requested) {
    return requested.spec().get("source") instanceof Map<?, ?> source
        ? String.valueOf(source.values().iterator().next())
        : "";
  }

  /** Later ones win: what admins set comes after what the manifest says. */
  private static Map<String, Object> spec(RequestedAgent requested, List<String> environment) {
    var spec = new LinkedHashMap<>(requested.spec());
    var sources = new ArrayList<Object>();
    if (spec.get(ENV_FROM) instanceof List<?> given) {
      sources.addAll(given);
    }
    environment.forEach(name -> sources.add(secret(name)));
    if (!sources.isEmpty()) {
      spec.put(ENV_FROM, sources);
    }
    return spec;
  }

  /**
   * Gives each Agent of a deployment the variables of its project as they are now: a new release of
   * each.
   *
   * @param by who changed them
   */
  public void refresh(Project project, PublicKey by) {
    for (var agent : list(project)) {
      if (!OptimisticUpdate.succeeds(
          () -> tryRefresh(project, agent.getMetadata().getName(), by))) {
        throw Refusal.of(409, "The agent was changed concurrently; try again");
      }
    }
  }

  private List<Agent> list(Project project) {
    return client
        .resources(Agent.class)
        .inNamespace(ProjectNamespace.of(project))
        .list()
        .getItems()
        .stream()
        .filter(agent -> agent.getMetadata().getAnnotations() != null)
        .filter(
            agent ->
                agent.getMetadata().getAnnotations().containsKey(ResourceAnnotations.DEPLOYMENT))
        .toList();
  }

  private boolean tryRefresh(Project project, String name, PublicKey by) {
    var resource = agent(project, name);
    var read = resource.get();
    if (read == null) {
      return true;
    }
    var given = environments.forPods(project);
    var sources = new ArrayList<Object>();
    read.getSpec().envFrom().stream()
        .filter(
            source ->
                source.secretRef() == null || !Environments.isForPods(source.secretRef().name()))
        .forEach(sources::add);
    given.forEach(source -> sources.add(secret(source)));
    var metadata = new TreeMap<String, Object>();
    metadata.put("resourceVersion", read.getMetadata().getResourceVersion());
    metadata.put(
        "annotations", AgentWriter.author(by.hex(), read.getMetadata().getGeneration() + 1));
    FieldManager.BRIDGE.merge(
        resource, Map.of("metadata", metadata, "spec", Map.of(ENV_FROM, sources)));
    return environments.forPods(project).equals(given);
  }

  private Resource<Agent> agent(Project project, String name) {
    return client.resources(Agent.class).inNamespace(ProjectNamespace.of(project)).withName(name);
  }

  private static Map<String, Object> secret(String name) {
    return Map.of("secretRef", Map.of("name", name));
  }
}
