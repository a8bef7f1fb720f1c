package network.mandala.tenant.service;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.accounting.price.PriceList;
import network.mandala.agent.application.Applications;
import network.mandala.agent.application.ImportRecord;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Balance;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;
import network.mandala.identity.HexId;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.kubernetes.tenant.ProjectCopy;
import network.mandala.kubernetes.tenant.UserNamespace;
import network.mandala.tenant.api.Archives;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.api.archive.ImportState;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.service.data.AgentWriter;
import network.mandala.tenant.service.portable.ImportedAgent;
import network.mandala.tenant.service.portable.PortableAgent;
import network.mandala.tenant.service.portable.ProjectRoom;

/** Describes an application for its export, and writes the Agents of an import. */
record ArchiveService(Scope scope) implements Archives {
  /** It owns what later pushes must leave alone. */
  private static final FieldManager IMPORTER = new FieldManager("mandala-import");

  @Override
  public ArchivedApplication export(String name) {
    var main = scope.agent(name);
    var owner = Applications.mainOf(main);
    if (owner.isPresent()) {
      throw conflict("agent %s is a service of %s: export that one", name, owner.get());
    }
    var agents =
        Stream.concat(
                Stream.of(main), Applications.allServicesOf(name, scope.list(Agent.class)).stream())
            .filter(agent -> agent.equals(main) || !agent.isMarkedForDeletion())
            .toList();
    agents.forEach(DatabaseService::requirePaid);
    return new ArchivedApplication(
        ArchivedApplication.VERSION,
        HexId.random(new SecureRandom()),
        scope.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString(),
        agents.stream().map(agent -> describe(new PortableAgent(agent, agents))).toList(),
        agents.stream()
            .flatMap(agent -> new PortableAgent(agent, agents).notes().stream())
            .toList());
  }

  private ArchivedAgent describe(PortableAgent portable) {
    var revisions =
        scope
            .client()
            .apps()
            .controllerRevisions()
            .inNamespace(scope.namespace())
            .withLabel(LabelKeys.AGENT, portable.name())
            .list()
            .getItems();
    var registry = new ArchiveRegistry(scope);
    return portable.describe(revisions, registry::source, registry::image);
  }

  @Override
  public byte[] read(String agent, String sha256, long offsetBytes) {
    return new ArchiveRegistry(scope).read(scope.agent(agent), sha256, offsetBytes);
  }

  @Override
  public ImportState check(String name, String archive, ArchivedAgent content) {
    TenantError.require(
        HexId.isValid(archive), "an archive's ID has 32 lowercase hexadecimal digits");
    scope.installation().requireFunds(scope.project());
    scope.requireReady();
    var imported = new ImportedAgent(content);
    var existing = scope.resource(Agent.class, name).get();
    if (existing != null) {
      return stateOf(existing, archive);
    }
    requireNoVolume(name);
    requireValid(name, imported);
    return ImportState.ABSENT;
  }

  /** Fails as the write of its spec would. */
  void requireValid(String name, ImportedAgent imported) {
    var content = imported.content();
    if (content.spec().path("userNamespace").asBoolean()
        && UserNamespace.Support.of(scope.readProject().getStatus())
            == UserNamespace.Support.NONE) {
      throw conflict(
          "agent %s needs a user namespace, and project %s offers none: ask the provider",
          name, scope.project());
    }
    var placeholder =
        new ArtifactRegistry(scope)
            .placeholder(new Blob(Blob.Kind.SOURCE, name, "0".repeat(64), 1));
    var spec =
        imported.spec(
            _ -> placeholder,
            _ -> placeholder,
            values -> {
              VariableService.check(values);
              return values.keySet().stream()
                  .collect(Collectors.toMap(key -> key, key -> new SecretKey(name, key)));
            });
    VariableService.check(content.secrets().generated());
    try {
      scope.manager().dryRun(scope.client(), Agent.class, scope.namespace(), name, asMap(spec));
    } catch (KubernetesClientException e) {
      if (e.getCode() != 500
          || !String.valueOf(e.getMessage()).contains("failed to create typed patch")) {
        throw e;
      }
      throw new TenantError(
          ErrorCode.INVALID,
          "this provider does not know a setting of agent %s: %s"
              .formatted(name, e.getStatus().getMessage()),
          e);
    }
  }

  @Override
  public void checkRoom(List<ArchivedAgent> agents) {
    var project = scope.readProject();
    var room =
        new ProjectRoom(
            scope.project(),
            Optional.ofNullable(project.getStatus())
                .map(ProjectStatus::balance)
                .map(Balance::satoshis)
                .orElse(null),
            scope.priceList().orElseGet(() -> new PriceList(1, Instant.EPOCH, Map.of())),
            project.getSpec().quota(),
            scope.list(Pod.class),
            AgentClaim.load(scope.client(), scope.namespace()),
            ProjectCopy.find(scope.client(), scope.project(), ProjectCopy.POSTGRES_VERSIONS)
                .stream()
                .flatMap(Pattern.compile(" ")::splitAsStream)
                .map(Integer::valueOf)
                .sorted()
                .toList());
    try {
      room.require(agents);
    } catch (IllegalArgumentException e) {
      throw new TenantError(ErrorCode.INVALID, "a spec is not valid: see import.check", e);
    }
  }

  private static ImportState stateOf(Agent agent, String archive) {
    var name = agent.getMetadata().getName();
    if (agent.isMarkedForDeletion()) {
      throw conflict("agent %s is being deleted: try again when it is gone", name);
    }
    if (ImportRecord.of(agent).filter(record -> record.archive().equals(archive)).isEmpty()) {
      throw conflict(
          "agent %1$s exists, and is not replaced: choose another project, import with --name, or run 'mandala agent delete %1$s'",
          name);
    }
    return ImportRecord.isLoading(agent) ? ImportState.LOADING : ImportState.STARTED;
  }

  /** A new agent would take such a volume over, and the import would overwrite it. */
  private void requireNoVolume(String name) {
    for (var claim : AgentClaim.load(scope.client(), scope.namespace())) {
      if (name.equals(claim.agent())
          && (!claim.isRemoved() || claim.annotation(ObjectAnnotations.RETAIN).isPresent())) {
        throw conflict(
            "the volume %s of an earlier agent %s is kept, and is not replaced: choose another project, import with --name, or see 'mandala data list'",
            claim.name(), name);
      }
    }
  }

  @Override
  public void create(String name, String archive, ArchivedAgent content) {
    if (check(name, archive, content) == ImportState.STARTED) {
      throw conflict("the import of agent %s has ended", name);
    }
    TenantError.require(
        content.secrets().missing().isEmpty(),
        "agent %s lacks the values of %s".formatted(name, content.secrets().missing()));
    var imported = new ImportedAgent(content);
    var spec =
        imported.spec(
            source ->
                new ArtifactRegistry(scope)
                    .register(
                        new Blob(Blob.Kind.SOURCE, name, source.sha256(), source.sizeBytes()),
                        Map.of()),
            image -> new ArchiveRegistry(scope).store(name, image),
            values -> new VariableService(scope).store(name, values));
    // They come first, because the operator would make up values.
    imported
        .generatedSecrets(scope.project(), scope.namespace(), name)
        .forEach(scope.writer()::create);
    var marks = ImportedAgent.marks(archive, spec);
    var annotations = imported.annotations(spec);
    annotations.putAll(marks);
    annotations.putAll(AgentWriter.author(scope.caller(), 1));
    scope
        .manager()
        .apply(scope.client(), Agent.class, scope.namespace(), name, annotations, asMap(spec));
    IMPORTER.apply(
        scope.client(),
        Agent.class,
        scope.namespace(),
        name,
        marks,
        asMap(imported.manualPart(spec)));
  }

  @Override
  public AgentChange start(String name, String archive, boolean suspend) {
    return Scope.retry("agent " + name, () -> start(scope.agent(name), archive, suspend));
  }

  /** Of a start and a discard that have read the same version, only one succeeds. */
  private AgentChange start(Agent agent, String archive, boolean suspend) {
    if (stateOf(agent, archive) == ImportState.LOADING) {
      var annotations = Json.object().putNull(ResourceAnnotations.IMPORTING);
      // Another command that still loads it must lose its pods.
      OneOff.of(agent).forEach(request -> annotations.putNull(OneOff.annotation(request.id())));
      agent =
          scope
              .manager()
              .merge(
                  scope.client().resource(agent),
                  Map.of(
                      "metadata",
                      Map.of(
                          "annotations",
                          annotations,
                          "resourceVersion",
                          agent.getMetadata().getResourceVersion()),
                      "spec",
                      Map.of("suspend", suspend)));
    }
    return new AgentChange(agent, List.of("/source", "/suspend"), List.of());
  }

  @Override
  public void discard(String name, String archive) {
    Scope.retry(
        "agent " + name,
        () -> {
          var agent = scope.agent(name);
          if (agent.isMarkedForDeletion()) {
            return List.of();
          }
          if (stateOf(agent, archive) == ImportState.STARTED) {
            throw conflict(
                "the copy of agent %s has started, and may have newer data: to give that up, delete it there first",
                name);
          }
          return scope
              .client()
              .resource(agent)
              .lockResourceVersion(agent.getMetadata().getResourceVersion())
              .delete();
        });
  }

  private static Map<String, Object> asMap(JsonNode fields) {
    return Json.PLAIN.convertValue(fields, new TypeReference<LinkedHashMap<String, Object>>() {});
  }

  private static TenantError conflict(String format, Object... arguments) {
    return new TenantError(ErrorCode.CONFLICT, format.formatted(arguments));
  }
}
