package network.mandala.tenant.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.agent.application.Applications;
import network.mandala.crds.Api;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.GitSource;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.reference.SecretKey;
import network.mandala.kubernetes.tenant.UserNamespace;
import network.mandala.manifest.SecretVariable;
import network.mandala.plan.Deployed;
import network.mandala.tenant.api.Pushes;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.Push;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.api.view.EstimateChange;
import network.mandala.tenant.api.view.GitWebhook;
import network.mandala.tenant.service.application.PushRecords;
import network.mandala.tenant.service.data.AccessFields;
import network.mandala.tenant.service.data.AgentUpdate;
import network.mandala.tenant.service.data.DataGuard;
import network.mandala.tenant.service.data.EgressFields;
import network.mandala.tenant.service.data.MoveGuard;
import network.mandala.tenant.service.push.PlannedSpec;
import network.mandala.tenant.service.push.PushedAgent;
import network.mandala.tenant.service.push.RememberedOptions;
import network.mandala.tenant.service.push.RequestedAgent;

/** Applies pushes. */
record PushService(Scope scope) implements Pushes {
  private static final String GIT_TOKEN = "GIT_TOKEN";
  private static final Pattern NOT_A_STRING = Pattern.compile("must be of type (integer,)?string");

  @Override
  public ProgramChoice prepare(String agent) {
    scope.installation().requireFunds(scope.project());
    scope.requireReady();
    var before = scope.resource(Agent.class, agent).get();
    MoveGuard.requireNotMoved(before);
    return RememberedOptions.of(before).program();
  }

  @Override
  public Deployed inspect(String agent) {
    var support = UserNamespace.Support.of(scope.readProject().getStatus());
    return PlannedSpec.inspect(scope.resource(Agent.class, agent).get())
        .withPlannedFields(PlannedSpec.FIELDS)
        .withUserNamespaces(
            PlannedSpec.userNamespaces(
                agent, scope.list(Agent.class), support == UserNamespace.Support.BY_DEFAULT));
  }

  @Override
  public GitWebhook webhook(String agent) {
    return new GitWebhooks(scope.client(), scope.manager(), scope.clock())
        .show(scope.project(), Scope.checked(agent));
  }

  @Override
  public GitWebhook rotateWebhook(String agent) {
    return new GitWebhooks(scope.client(), scope.manager(), scope.clock())
        .rotate(Scope.checked(scope.project()), Scope.checked(agent));
  }

  @Override
  public String register(Blob blob, Map<String, byte[]> documents) {
    scope.installation().requireFunds(scope.project());
    return new ArtifactRegistry(scope).register(blob, documents);
  }

  @Override
  public AgentChange apply(String agent, Push push) {
    scope.installation().requireFunds(scope.project());
    var requested = requested(agent, push);
    var secrets = new VariableService(scope).store(agent, push.flags().secrets());
    return Scope.retry(
        "agent " + agent,
        () ->
            write(
                new PushedAgent(requested, push, scope.adopt(agent), scope::freeStorageBytes),
                secrets));
  }

  @Override
  public EstimateChange estimate(String agent, Push push) {
    return Estimates.ofPush(scope, requested(agent, push), push, spec -> validate(agent, spec));
  }

  /** The same, but writes nothing if the agent has this spec already. */
  AgentChange applyOnce(String agent, Push push) {
    var requested = requested(agent, push);
    var before = scope.adopt(agent);
    if (before != null && before.getSpec().release() == null && !hasFailedFetch(before)) {
      var secrets = new VariableService(scope).store(agent, push.flags().secrets());
      var fetchedAt =
          Optional.ofNullable(before.getSpec().source().git())
              .map(GitSource::requestedAt)
              .map(Instant::parse)
              .orElseGet(scope.clock()::instant);
      var pushed = new PushedAgent(requested, push, before, scope::freeStorageBytes);
      if (wouldKeep(decide(pushed, secrets, fetchedAt).update())) {
        return new AgentChange(
            withRecords(push, before),
            List.of(),
            List.of("agent %s has this source and these settings already".formatted(agent)));
      }
    }
    return apply(agent, push);
  }

  private Agent withRecords(Push push, Agent written) {
    var corrections = PushRecords.corrections(push, written);
    return corrections.isEmpty() ? written : scope.annotate(written, corrections);
  }

  private static boolean hasFailedFetch(Agent agent) {
    return agent.getStatus() != null
        && agent.getStatus().git() != null
        && agent.getStatus().git().failure() != null;
  }

  private boolean wouldKeep(AgentUpdate update) {
    var agent = update.before();
    if (!update.canBeAppliedBy(scope.manager())) {
      return false;
    }
    try {
      var result =
          scope
              .manager()
              .dryRun(
                  scope.client(),
                  Agent.class,
                  scope.namespace(),
                  agent.getMetadata().getName(),
                  update.stated());
      return scope
          .client()
          .getKubernetesSerialization()
          .convertValue(result, AgentSpec.class)
          .equals(agent.getSpec());
    } catch (KubernetesClientException explainedByTheRealWrite) {
      return false;
    }
  }

  private PushedAgent.Result decide(
      PushedAgent pushed, Map<String, SecretKey> secrets, Instant fetchAt) {
    var git = pushed.push().git();
    var token =
        git == null || git.token() == null
            ? null
            : new VariableService(scope)
                .store(pushed.requested().name(), Map.of(GIT_TOKEN, git.token()))
                .get(GIT_TOKEN);
    var main = PushRecords.mainOf(pushed.requested().name(), pushed.push());
    var decided =
        pushed.decide(
            secrets,
            scope.installation().olderClients(scope.project()).projectSecrets(),
            git == null ? null : pushed.gitSource(token, fetchAt),
            main.map(name -> scope.resource(Agent.class, name).get()).orElse(null));
    // A service gets only the secrets that it names.
    if (main.isEmpty() && pushed.push().flags().egress() != null) {
      EgressFields.requireSecrets(
          pushed.push().flags().egress(), decided.update().desired().spec());
    }
    return decided;
  }

  RequestedAgent requested(String agent, Push push) {
    var requested = PushedAgent.requested(scope.project(), Scope.checked(agent), push);
    if (scope.isBridged() && requested.manifest() != null) {
      // Other Secrets of the namespace are the installation's, or those of other agents.
      requested
          .manifest()
          .secretEnv()
          .forEach(
              (variable, key) ->
                  TenantError.require(
                      SecretVariable.isOf(agent, key.name()),
                      "variable %1$s refers to a Secret that does not belong to agent %2$s: give its value with --secret %1$s"
                          .formatted(variable, agent)));
    }
    return requested;
  }

  /** Older command lines and manifests push a whole application without recording its services. */
  private boolean mayBeWrittenBy(String main, String agent) {
    return Applications.writableBy(main, scope.list(Agent.class)).stream()
        .anyMatch(service -> service.getMetadata().getName().equals(agent));
  }

  private AgentChange write(PushedAgent pushed, Map<String, SecretKey> secrets) {
    var name = pushed.requested().name();
    var older = scope.installation().olderClients(scope.project());
    var decided = decide(pushed, secrets, scope.clock().instant());
    var git = pushed.push().git();
    var notes = new ArrayList<>(decided.notes());
    new DataGuard(scope.client(), scope.manager(), scope.namespace())
        .admit(name, decided.update(), DataGuard.Intent.of(pushed.push().deleteData()))
        .ifPresent(notes::add);
    ReleaseContents.noteOnUnpin(scope, pushed.before(), decided.update().desired().spec())
        .filter(note -> !notes.contains(note))
        .ifPresent(notes::add);
    Function<Map<String, String>, Agent> write =
        deployment ->
            scope
                .writer()
                .push(
                    name,
                    decided.update(),
                    generation -> {
                      var annotations = pushed.annotations(scope.caller(), generation);
                      annotations.putAll(deployment);
                      annotations.putAll(
                          PushRecords.annotations(name, pushed.push(), pushed.before()));
                      return annotations;
                    });
    var applied =
        git == null ? older.deploy(name, decided.recorded(), write) : write.apply(Map.of());
    applied = withRecords(pushed.push(), applied);
    if (git != null) {
      scope.applications().endOwnRollbacks(name);
    }
    if (git == null
        && pushed.before() != null
        && pushed.before().getSpec().source().git() != null) {
      notes.add("the agent no longer follows its repository");
    }
    if (pushed.before() != null && Applications.mainOf(applied).isEmpty()) {
      Applications.mainOf(pushed.before())
          .filter(main -> !mayBeWrittenBy(main, name))
          .map(
              "the agent is no longer a service of %1$s: remove or rename that service in the files of %1$s before its next push"
                  ::formatted)
          .ifPresent(notes::add);
    }
    AccessFields.note(pushed.before(), applied.getSpec()).ifPresent(notes::add);
    notes.addAll(EgressFields.notes(pushed.before(), applied.getSpec()));
    var flags = pushed.push().flags();
    var variables =
        new VariableService(scope)
            .removeOthers(
                applied, flags.environment().keySet(), secrets.keySet(), flags.unset(), notes);
    var fields =
        git != null
            ? Stream.of("/source/git/url", "/source/git/revision")
            : Stream.of(
                "/source",
                "/release",
                "/build",
                "/command",
                "/ports",
                "/schedule",
                "/resources",
                "/models",
                "/access",
                "/price",
                "/egress",
                "/storage",
                "/databases");
    return new AgentChange(
        variables.agent(), Stream.concat(fields, variables.fields().stream()).toList(), notes);
  }

  /** Without a project, the client's namespace stands in. */
  @Override
  public List<String> validate(String agent, JsonNode spec) {
    var kind = ResourceDefinitionContext.fromResourceType(Agent.class);
    var resource =
        new GenericKubernetesResourceBuilder()
            .withApiVersion(kind.getGroup() + "/" + kind.getVersion())
            .withKind(kind.getKind())
            .withNewMetadata()
            .withName(agent)
            // An agent can be priced before its project has the quota for it.
            .addToAnnotations(ResourceAnnotations.ADMISSION, Api.ADMISSION_WARN)
            .endMetadata()
            .addToAdditionalProperties("spec", spec)
            .build();
    var namespace =
        scope.project().isEmpty()
            ? Objects.requireNonNullElse(scope.client().getNamespace(), "default")
            : scope.namespace();
    try {
      scope
          .client()
          .genericKubernetesResources(kind)
          .inNamespace(namespace)
          .resource(resource)
          .dryRun()
          .fieldValidation(Validation.STRICT)
          .create();
      return List.of();
    } catch (KubernetesClientException e) {
      var why = e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage();
      return switch (e.getCode()) {
        case 400, 422 ->
            throw new TenantError(
                ErrorCode.INVALID,
                "the cluster would refuse agent %s: %s%s"
                    .formatted(
                        agent,
                        why,
                        NOT_A_STRING.matcher(why).find()
                            ? "\nPut values that must be strings in quotes."
                            : ""),
                e);
        case 403, 404 -> List.of("the cluster has not checked agent %s: %s".formatted(agent, why));
        // It exists, which the server says only of a valid one.
        case 409 -> List.of();
        default -> throw e;
      };
    }
  }
}
