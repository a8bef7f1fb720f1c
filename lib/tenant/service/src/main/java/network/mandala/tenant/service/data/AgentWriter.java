package network.mandala.tenant.service.data;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import network.mandala.agent.spec.FieldOwners;
import network.mandala.agent.spec.MarkReader;
import network.mandala.agent.spec.MarkWriter;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentEgress;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.OptimisticUpdate;
import network.mandala.manifest.SecretVariable;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.AccessChoice;

/** Writes Agents and their secret variables, the same way for the CLI and the bridge. */
public final class AgentWriter {
  private static final String PUSH_SECRET = "mandala-registry-push";
  private static final FieldManager ACCESS_OWNER = new FieldManager("mandala-access");
  private static final FieldManager EGRESS_OWNER = new FieldManager("mandala-egress");
  private static final long VERDICT_SECONDS = 15;

  private final KubernetesClient client;
  private final FieldManager manager;
  private final String namespace;

  public AgentWriter(KubernetesClient client, FieldManager manager, String namespace) {
    this.client = client;
    this.manager = manager;
    this.namespace = namespace;
  }

  /**
   * Changes the spec in one write. Later writes only tidy owners and the author's generation, so
   * nothing depends on them.
   *
   * @param update fails with 409 if the Agent has changed since that was made
   * @param annotations given the generation that this push results in
   */
  public Agent push(
      String name, AgentUpdate update, LongFunction<Map<String, String>> annotations) {
    var before = update.before();
    MoveGuard.requireNotMoved(before);
    var read =
        before == null
            ? new ObjectMetaBuilder().withNamespace(namespace).withName(name).build()
            : before.getMetadata();
    long expected = before == null ? 1 : read.getGeneration() + 1;
    var noted = new TreeMap<>(annotations.apply(expected));
    if (!update.origins().settings().isEmpty()) {
      noted.putAll(MarkWriter.ofSettings(update.desired().set()));
    }
    var written =
        update.canBeAppliedBy(manager)
            ? manager.apply(client, Agent.class, read, noted, update.stated())
            : tidy(
                FieldOwners.PATCHER.mergeStrictly(agent(name), update.patch(manager, noted)),
                now -> adopt(now, update.origins().owners().pushers()));
    if (AccessFields.of(written).restricts()) {
      written = tidy(written, this::shareAccess);
    }
    if (written.getSpec().egress() != null) {
      written = tidy(written, this::shareEgress);
    }
    long actual = written.getMetadata().getGeneration();
    // A push of the same spec makes no generation.
    return actual == expected
        ? written
        : tidy(written, now -> annotate(now, actual, annotations.apply(actual)));
  }

  /** The annotations that name who made a generation of an Agent, in a new map. */
  public static Map<String, String> author(String who, long generation) {
    return new TreeMap<>(
        Map.of(
            ResourceAnnotations.PUSHED_BY,
            who,
            ResourceAnnotations.PUSHED_GENERATION,
            String.valueOf(generation)));
  }

  /** Fails as the push would, but stores nothing. */
  public void dryRun(String name, AgentUpdate update) {
    if (update.canBeAppliedBy(manager)) {
      manager.dryRun(client, Agent.class, namespace, name, update.stated());
    } else {
      var patch = update.patch(manager, Map.of());
      patch.withObjectProperty("metadata").remove("resourceVersion");
      FieldOwners.PATCHER.dryRunMerge(agent(name), patch);
    }
  }

  /** Runs a guarded write on the Agent as it is now. If others always win, the next push does. */
  private Agent tidy(Agent written, UnaryOperator<Agent> write) {
    var metadata = written.getMetadata();
    return OptimisticUpdate.retry(
            () -> Optional.of(write.apply(agent(metadata.getName()).require())))
        .filter(tidied -> tidied.getMetadata().getGeneration().equals(metadata.getGeneration()))
        .orElse(written);
  }

  /**
   * Puts the fields of all pushes under this manager. No field and no reading of them changes, so
   * it is safe alone. Fails with 409 if the Agent has changed since it was read.
   */
  public Agent adopt(Agent read) {
    return adopt(read, FieldOwners.PUSHERS);
  }

  private Agent adopt(Agent read, Set<FieldManager> pushers) {
    var annotations = MarkWriter.ofPatch(null);
    return MarkReader.read(read, pushers)
        .owners()
        .adoptedBy(manager)
        .map(
            entries ->
                mergeMetadata(read, Map.of("managedFields", entries, "annotations", annotations)))
        .orElse(read);
  }

  private Agent annotate(Agent read, long generation, Map<String, String> annotations) {
    return read.getMetadata().getGeneration() == generation
        ? mergeMetadata(read, Map.of("annotations", annotations))
        : read;
  }

  private Agent mergeMetadata(Agent read, Map<String, Object> fields) {
    var metadata = new TreeMap<>(fields);
    metadata.put("resourceVersion", read.getMetadata().getResourceVersion());
    return manager.merge(client.resource(read), Map.of("metadata", metadata));
  }

  /**
   * Gives these fields a second owner. A push by an older release, which does not say them again,
   * then leaves them.
   */
  private Agent shareAccess(Agent read) {
    var fields = AccessFields.complete(Map.of(), read);
    return ACCESS_OWNER.apply(client, Agent.class, read.getMetadata(), Map.of(), fields);
  }

  /** The same for the allowed hosts. */
  private Agent shareEgress(Agent read) {
    var egress = read.getSpec().egress();
    return egress == null
        ? read
        : EGRESS_OWNER.apply(
            client, Agent.class, read.getMetadata(), Map.of(), Map.of("egress", egress));
  }

  /** Null removes the limits. Fails with 409 if the Agent has changed since it was read. */
  public Agent setEgress(Agent read, AgentEgress egress) {
    var patch = Json.object();
    patch.putObject("metadata").put("resourceVersion", read.getMetadata().getResourceVersion());
    patch.putObject("spec").set("egress", Json.PLAIN.valueToTree(egress));
    return EGRESS_OWNER.mergeStrictly(client.resource(read), patch);
  }

  /** Changes who may call an agent. Fails with 409 if it has changed since it was read. */
  public Agent setAccess(Agent read, AccessChoice choice) {
    var wanted = choice.over(AccessFields.of(read));
    var changed =
        manager.merge(
            client.resource(read),
            Map.of(
                "metadata",
                Map.of("resourceVersion", read.getMetadata().getResourceVersion()),
                "spec",
                AccessFields.patch(wanted)));
    // The API server drops from a merge patch what its CRD lacks.
    if (!AccessFields.patch(AccessFields.of(changed)).equals(AccessFields.patch(wanted))) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "this installation is too old for access and prices: ask its provider to upgrade");
    }
    return changed;
  }

  /**
   * Runs an earlier release until the next push; null runs the newest again.
   *
   * @throws TenantError if the release needs data that was removed; the spec is then as before
   */
  public Agent rollBack(String name, String release) {
    var before = agent(name).require();
    var pinned = pin(name, release);
    var refusal =
        release != null && isObserved(before) ? awaitRefusal(name) : Optional.<String>empty();
    if (refusal.isPresent()) {
      pin(name, before.getSpec().release());
      throw new TenantError(
          ErrorCode.CONFLICT, "the rollback is refused, and nothing has changed: " + refusal.get());
    }
    return pinned;
  }

  /** Only the operator knows what a release needs. A late refusal shows in the conditions. */
  private Optional<String> awaitRefusal(String name) {
    try {
      return Optional.ofNullable(
              agent(name)
                  .waitUntilCondition(
                      agent -> agent == null || isObserved(agent),
                      VERDICT_SECONDS,
                      TimeUnit.SECONDS))
          .flatMap(
              agent ->
                  StatusConditions.find(
                      agent.getStatus().conditions(), AgentCondition.BUILT.word()))
          .filter(built -> AgentReason.INVALID_SPEC.word().equals(built.getReason()))
          .map(Condition::getMessage);
    } catch (KubernetesClientTimeoutException _) {
      return Optional.empty();
    }
  }

  private static boolean isObserved(Agent agent) {
    return agent.getStatus() != null
        && agent.getMetadata().getGeneration().equals(agent.getStatus().observedGeneration());
  }

  private Agent pin(String name, String release) {
    return manager.merge(agent(name), Map.of("spec", Collections.singletonMap("release", release)));
  }

  /**
   * Stores each variable in an immutable Secret, which the caller need not be allowed to read.
   *
   * @return the references for {@code spec.secretEnv}; empty if the project is not ready yet
   */
  public Optional<Map<String, SecretKey>> storeSecrets(
      String project, List<SecretVariable> variables) {
    var references = new TreeMap<String, SecretKey>();
    if (variables.isEmpty()) {
      return Optional.of(references);
    }
    return findSecretKey()
        .map(
            key -> {
              for (var variable : variables) {
                create(variable.secret(project, namespace, key));
                references.put(variable.name(), variable.reference(key));
              }
              return references;
            });
  }

  /**
   * The key from which the names of Secrets are derived: random, stable, and visible only to users
   * who may push. Empty if the project is not ready yet.
   */
  public Optional<String> findSecretKey() {
    return Optional.ofNullable(client.secrets().inNamespace(namespace).withName(PUSH_SECRET).get())
        .map(secret -> secret.getMetadata().getUid());
  }

  /** Its name is derived from its content, so an existing Secret already holds that. */
  public void create(Secret secret) {
    try {
      client.resource(secret).create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
    }
  }

  private Resource<Agent> agent(String name) {
    return client.resources(Agent.class).inNamespace(namespace).withName(name);
  }
}
