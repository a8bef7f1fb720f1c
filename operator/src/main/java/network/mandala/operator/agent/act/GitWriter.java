package network.mandala.operator.agent.act;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.agent.spec.NightlyBackups;
import network.mandala.agent.spec.PlannedFields;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;
import network.mandala.operator.agent.decide.git.ForkImages;
import network.mandala.operator.agent.decide.git.ForkLimits;
import network.mandala.operator.agent.decide.git.GitChange;
import network.mandala.operator.agent.decide.git.GitFetch;
import network.mandala.operator.agent.decide.git.PlannedAccess;
import network.mandala.operator.agent.decide.git.Preview;
import network.mandala.operator.agent.decide.git.WholeCommit;
import network.mandala.operator.agent.decide.observed.ObservedGit;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.UserFixableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a fetched plan into its Agent, and keeps the Agents of the other services and of previews.
 *
 * <p>The plan goes into the spec, because the activator, billing and earlier releases read only
 * that.
 */
public record GitWriter(KubernetesClient client) {
  private static final Logger log = LoggerFactory.getLogger(GitWriter.class);
  private static final Set<Integer> REFUSED = Set.of(400, 403, 422);

  public void apply(GitChange change, ObservedGit observed) {
    var parent = observed.agent();
    switch (change) {
      case GitChange.CloseService(var name) ->
          load(parent, name)
              .flatMap(PlannedAccess.of(parent)::closeService)
              .flatMap(closed -> refusal(() -> write(closed, false)))
              .ifPresent(why -> log.warn("Cannot close the service {}: {}", name, why));
      case GitChange.RestrictService(var name) ->
          load(parent, name)
              .map(
                  service ->
                      PlannedAccess.inherit(
                          service,
                          PlannedFields.OF_PARENT
                              .planned(service)
                              .set("egress", Json.PLAIN.valueToTree(parent.getSpec().egress()))))
              .flatMap(restricted -> refusal(() -> write(restricted, false)))
              .ifPresent(why -> log.warn("Cannot restrict the service {}: {}", name, why));
      case GitChange.BindPullRequests(var url) ->
          new FieldManager(Labels.FIELD_MANAGER)
              .merge(
                  client.resource(parent),
                  Map.of(
                      "metadata",
                      Map.of("annotations", Map.of(ResourceAnnotations.PULL_REQUESTS_OF, url))));
      case GitChange.WritePreview preview ->
          refusal(() -> writePreview(parent, preview))
              .ifPresent(why -> log.warn("No preview {}: {}", preview.name(), why));
      case GitChange.DeletePreview(var preview) -> client.resource(preview).delete();
    }
  }

  private void writePreview(Agent parent, GitChange.WritePreview preview) {
    var agent = PlannedAccess.inherit(child(parent, preview.name()), preview.spec());
    agent
        .withObject("/metadata/labels")
        .put(LabelKeys.PREVIEW, preview.name())
        .put(LabelKeys.FORK, preview.fork() ? "true" : null)
        .removeNulls();
    agent
        .withObject("/metadata/annotations")
        .put(ResourceAnnotations.PARENT_RULES, Preview.rulesOf(parent))
        .put(
            ResourceAnnotations.APPLICATION,
            Labels.annotation(parent, ResourceAnnotations.APPLICATION));
    write(agent, false);
  }

  /**
   * Nothing is written unless the cluster accepts all.
   *
   * @return notes on where the agents differ from the plan
   */
  List<String> writePlan(GitFetch fetch, JsonNode result, List<Agent> children) {
    var parent = fetch.observed().agent();
    // The main agent first: the others refer to it.
    var services =
        result
            .path("agents")
            .valueStream()
            .sorted(
                Comparator.comparing(
                    service -> !service.path("name").asText().equals(nameOf(parent))))
            .toList();
    var deployed = client.resources(Agent.class).inNamespace(fetch.observed().namespace()).list();
    var whole = WholeCommit.of(fetch.observed(), fetch.request(), services, deployed.getItems());
    var notes = new ArrayList<>(whole.notes());
    for (var service : services) {
      if (service.path("name").asText().equals(nameOf(parent))) {
        PlannedAccess.of(parent)
            .noteOnMain(nameOf(parent), service.path("spec"))
            .ifPresent(notes::add);
      }
      notes.addAll(addBackups(fetch.observed(), service));
      var agent = whole.annotated(planned(fetch, service));
      write(agent, true);
      whole.checkData(agent);
      notes.addAll(PlannedFields.ignored(agent, service.path("spec")));
    }
    whole.check();
    services.forEach(service -> write(whole.annotated(planned(fetch, service)), false));
    others(
            children.stream().filter(child -> !Preview.is(child)),
            services.stream().map(service -> service.path("name").asText()).toList())
        .forEach(child -> removeService(parent, child));
    log.info("Planned commit {} of {}", result.path("commit").asText(), nameOf(parent));
    return notes;
  }

  /** A preview's data is not worth keeping. */
  private List<String> addBackups(ObservedGit observed, JsonNode service) {
    if (!Labels.label(observed.agent(), LabelKeys.PREVIEW).isEmpty()
        || !(observed.project() instanceof ProjectGate.Open project)
        || !(service.path("spec") instanceof ObjectNode spec)) {
      return List.of();
    }
    var name = service.path("name").asText();
    var namespace = observed.agent().getMetadata().getNamespace();
    return NightlyBackups.addTo(
        name,
        spec,
        load(observed.agent(), name).orElseGet(Json::object).path("spec"),
        () ->
            NightlyBackups.freeBytes(
                project.quota().storage(), AgentClaim.load(client, namespace)));
  }

  private ObjectNode planned(GitFetch fetch, JsonNode service) {
    var parent = fetch.observed().agent();
    var name = service.path("name").asText();
    // A repository cannot name the project's Secrets, and a fork cannot spend more than an ordinary
    // pod.
    var spec =
        service
            .path("spec")
            .<ObjectNode>deepCopy()
            .remove(List.of("secretEnv", "envFrom", "egress"));
    var access = PlannedAccess.of(parent);
    if (name.equals(nameOf(parent))) {
      access.restrictMain(spec);
    } else {
      access.restrictService(spec);
    }
    if (fetch.observed().isFork()) {
      ForkLimits.apply(spec);
      ForkImages.check(
          spec, fetch.observed().projectName(), fetch.observed().settings().registryHost());
    }
    var existing = load(parent, name);
    PlannedAccess.closeNew(
        existing.orElseGet(Json::object), service.path("firstAccess").asText(), spec);
    if (name.equals(nameOf(parent))) {
      PlannedAccess.keep(PlannedFields.OF_REPOSITORY, existing.orElseThrow(), spec);
      return PlannedFields.OF_REPOSITORY.apply(existing.orElseThrow(), spec);
    }
    existing.ifPresent(agent -> PlannedAccess.keep(PlannedFields.OF_PARENT, agent, spec));
    for (var variable : service.path("takes")) {
      for (var section : List.of("env", "secretEnv")) {
        fetch
            .request()
            .path(section)
            .optional(variable.asText())
            .ifPresent(value -> spec.withObjectProperty(section).set(variable.asText(), value));
      }
    }
    spec.setAll(fetch.request().deepCopy().retain("egress"));
    if (spec.has("runtime")) {
      spec.setAll(fetch.request().deepCopy().retain("envFrom", "models"));
    }
    return PlannedAccess.inherit(child(parent, name), spec);
  }

  private ObjectNode child(Agent parent, String name) {
    var existing = load(parent, name);
    if (existing
        .filter(
            agent ->
                !nameOf(parent)
                    .equals(agent.at("/metadata/labels").path(LabelKeys.PARENT).asText()))
        .isPresent()) {
      throw new UserFixableException(
          AgentReason.FETCH_FAILED.word(),
          "The repository needs the name %s, which another agent has: delete that one, or rename this one."
              .formatted(name));
    }
    var agent =
        existing.orElseGet(
            () ->
                Json.object()
                    .put("apiVersion", parent.getApiVersion())
                    .put("kind", parent.getKind()));
    var metadata =
        agent
            .withObjectProperty("metadata")
            .put("name", name)
            .put("namespace", parent.getMetadata().getNamespace());
    metadata
        .putArray("ownerReferences")
        .addObject()
        .put("apiVersion", parent.getApiVersion())
        .put("kind", parent.getKind())
        .put("name", nameOf(parent))
        .put("uid", parent.getMetadata().getUid());
    var labels = metadata.withObjectProperty("labels").put(LabelKeys.PARENT, nameOf(parent));
    Stream.of(LabelKeys.PREVIEW, LabelKeys.FORK)
        .filter(label -> !Labels.label(parent, label).isEmpty())
        .forEach(label -> labels.put(label, Labels.label(parent, label)));
    return agent;
  }

  /** Untyped, so that the tenant's fields keep their spelling. */
  Optional<ObjectNode> load(Agent parent, String name) {
    return Optional.ofNullable(
            client
                .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(Agent.class))
                .inNamespace(parent.getMetadata().getNamespace())
                .withName(name)
                .get())
        .map(Json.PLAIN::valueToTree);
  }

  void write(ObjectNode agent, boolean dryRun) {
    var resource =
        client
            .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(Agent.class))
            .inNamespace(agent.at("/metadata/namespace").asText())
            .resource(Json.PLAIN.convertValue(agent, GenericKubernetesResource.class))
            .dryRun(dryRun);
    if (agent.path("metadata").has("uid")) {
      resource.update();
    } else {
      resource.create();
    }
  }

  static Optional<String> refusal(Runnable writes) {
    try {
      writes.run();
      return Optional.empty();
    } catch (UserFixableException e) {
      return Optional.of(e.getMessage());
    } catch (KubernetesClientException e) {
      if (!REFUSED.contains(e.getCode())) {
        throw e;
      }
      return Optional.of(
          "The cluster refuses the plan of this commit: %.2000s"
              .formatted(e.getStatus().getMessage()));
    }
  }

  /** No commit deletes data: a service that has some is suspended until a plan names it again. */
  private void removeService(Agent parent, Agent service) {
    ObjectNode spec = Json.PLAIN.valueToTree(service.getSpec());
    if (WholeCommit.hasData(service)) {
      write(PlannedAccess.apply(child(parent, nameOf(service)), spec.put("suspend", true)), false);
    } else {
      client.resource(service).delete();
    }
  }

  private static Stream<Agent> others(Stream<Agent> agents, List<String> kept) {
    return agents.filter(agent -> !kept.contains(nameOf(agent)) && !agent.isMarkedForDeletion());
  }

  private static String nameOf(Agent agent) {
    return agent.getMetadata().getName();
  }
}
