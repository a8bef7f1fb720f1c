package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.agent.AgentModels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.apikey.NewApiKey;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.operator.agent.observed.Observed;
import network.mandala.operator.agent.release.AgentSecrets;
import network.mandala.operator.agent.release.ModelAccess;
import network.mandala.operator.funding.LedgerClient;
import network.mandala.operator.reconcile.Labels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The API keys with which agents call models. The ledger stores only hashes, so a lost Secret means
 * a new key, which revokes the old one.
 */
final class ModelKeys {
  static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(ModelKeys.class);

  private final KubernetesClient client;
  private final LedgerClient ledgerClient;
  private final AgentEventSources sources;

  ModelKeys(KubernetesClient client, LedgerClient ledgerClient, AgentEventSources sources) {
    this.client = client;
    this.ledgerClient = ledgerClient;
    this.sources = sources;
  }

  /** The Secret with the agent's key, issued if missing. Empty if it needs none. */
  Optional<Secret> desired(Observed observed) {
    var models = observed.spec().models();
    if (models == null || observed.settings().modelsUrl().isEmpty()) {
      var cached = findCached(observed);
      if (cached.isEmpty() || isInUse(observed)) {
        return cached.map(secret -> kept(observed, secret));
      }
      revoke(observed.projectName(), observed.name());
      return Optional.empty();
    }
    var keys = ledgerClient.apiKeys();
    var project = projectId(observed.projectName());
    var stored = findCached(observed).or(() -> loadLive(observed));
    if (stored.isPresent()) {
      if (observed.specChanged() && project.isPresent()) {
        keys.ifPresent(all -> all.limitAgent(project.get(), observed.name(), limits(models)));
      }
      return Optional.of(kept(observed, stored.get()));
    }
    return keys.filter(all -> project.isPresent())
        .map(all -> all.createForAgent(project.get(), observed.name(), limits(models)))
        .map(
            made ->
                secret(observed, Long.toString(made.key().id()))
                    .addToData(ModelAccess.KEY, base64(made))
                    .build());
  }

  /**
   * Notes the key's ID in the template of the Deployment that uses it, so that a new key replaces
   * the pods: the kubelet does not update variables. Each run of a Job reads the Secret anew. A
   * Secret of an earlier release has no ID, and restarts nothing.
   */
  static void markPods(Secret key, List<HasMetadata> desired) {
    var id = Labels.annotation(key, ObjectAnnotations.MODEL_KEY);
    for (var object : desired) {
      if (!id.isEmpty() && object instanceof Deployment deployment && reads(deployment, key)) {
        var pod = deployment.getSpec().getTemplate();
        pod.setMetadata(
            pod.getMetadata().edit().addToAnnotations(ObjectAnnotations.MODEL_KEY, id).build());
      }
    }
  }

  /**
   * Deletes each Secret whose key is revoked, upon which its agent is reconciled and gets a new
   * one. Asks the ledger once for all agents. Runs on the leader.
   */
  void deleteRevoked() {
    // Before the query: a key is in the ledger before it is in a Secret.
    var secrets = new HashMap<String, List<Secret>>();
    sources
        .secrets()
        .filter(ModelKeys::holdsKey)
        .forEach(
            secret ->
                Namespaces.projectOf(secret.getMetadata().getNamespace())
                    .flatMap(this::projectId)
                    .ifPresent(
                        id -> secrets.computeIfAbsent(id, _ -> new ArrayList<>()).add(secret)));
    loadAgentsWithKeys(secrets.keySet())
        .ifPresent(
            agents ->
                secrets.forEach(
                    (project, ofProject) ->
                        ofProject.stream()
                            .filter(
                                secret -> isRevoked(secret, agents.getOrDefault(project, Map.of())))
                            .forEach(this::delete)));
  }

  /**
   * After a restore with a later ledger, the agent's valid key may be another than the Secret's.
   */
  static boolean isRevoked(Secret secret, Map<String, Long> validKeyByAgent) {
    var valid = validKeyByAgent.get(Labels.label(secret, LabelKeys.AGENT));
    var id = Labels.annotation(secret, ObjectAnnotations.MODEL_KEY);
    return valid == null || !(id.isEmpty() || id.equals(valid.toString()));
  }

  private Optional<Map<String, Map<String, Long>>> loadAgentsWithKeys(Set<String> projectIds) {
    try {
      return ledgerClient.apiKeys().map(keys -> keys.agentsWithKeys(projectIds));
    } catch (LedgerUnavailable e) {
      log.debug("Revoked model API keys are looked for again later", e);
      return Optional.empty();
    }
  }

  private void delete(Secret secret) {
    var metadata = secret.getMetadata();
    try {
      // The version keeps a late cache from deleting the next key.
      client.resource(secret).lockResourceVersion(metadata.getResourceVersion()).delete();
      log.info(
          "Deleted Secret {} in namespace {}: its key is revoked",
          metadata.getName(),
          metadata.getNamespace());
    } catch (KubernetesClientException e) {
      log.warn("Secret {} is checked again later: {}", metadata.getName(), e.getMessage());
    }
  }

  private static boolean holdsKey(Secret secret) {
    return secret
            .getMetadata()
            .getName()
            .equals(ModelAccess.secretName(Labels.label(secret, LabelKeys.AGENT)))
        && !Labels.annotation(secret, ObjectAnnotations.CREATE_ONCE).isEmpty()
        && !secret.isMarkedForDeletion();
  }

  private static boolean reads(Deployment deployment, Secret key) {
    return deployment.getSpec().getTemplate().getSpec().getContainers().stream()
        .flatMap(container -> container.getEnv().stream())
        .filter(AgentSecrets::isReference)
        .anyMatch(
            variable ->
                variable
                    .getValueFrom()
                    .getSecretKeyRef()
                    .getName()
                    .equals(key.getMetadata().getName()));
  }

  /** A ledger outage does not block the agent's deletion. */
  void revoke(String project, String agent) {
    try {
      projectId(project)
          .ifPresent(id -> ledgerClient.apiKeys().ifPresent(keys -> keys.revokeOfAgent(id, agent)));
    } catch (LedgerUnavailable e) {
      log.warn("Cannot revoke the model API key of agent {}: {}", agent, e.toString());
    }
  }

  private static KeyLimits limits(AgentModels models) {
    var budget = models.dailyBudgetSatoshis();
    return new KeyLimits(
        0, Satoshis.ZERO, budget == null ? Satoshis.ZERO : Satoshis.of(budget.longValue()));
  }

  private static Secret kept(Observed observed, Secret stored) {
    var secret = secret(observed, Labels.annotation(stored, ObjectAnnotations.MODEL_KEY)).build();
    // Without the UID, applying would recreate a just-deleted Secret, empty.
    secret.getMetadata().setUid(stored.getMetadata().getUid());
    return secret;
  }

  private static SecretBuilder secret(Observed observed, String keyId) {
    return new SecretBuilder()
        .withNewMetadataLike(observed.names().metadata(ModelAccess.secretName(observed.name())))
        .addToAnnotations(ObjectAnnotations.CREATE_ONCE, "true")
        .addToAnnotations(ObjectAnnotations.MODEL_KEY, keyId)
        .endMetadata();
  }

  private static String base64(NewApiKey key) {
    return Base64.getEncoder()
        .encodeToString(key.secret().reveal().getBytes(StandardCharsets.US_ASCII));
  }

  private Optional<String> projectId(String project) {
    return sources
        .project(project)
        .map(Project::getStatus)
        .map(ProjectStatus::projectId)
        .filter(id -> !id.isEmpty());
  }

  /** By pods of a release that is being replaced. */
  private static boolean isInUse(Observed observed) {
    return observed.podsOf(Labels.COMPONENT_AGENT).stream()
        .anyMatch(pod -> pod.getMetadata().getLabels().containsKey(LabelKeys.MODELS));
  }

  private static Optional<Secret> findCached(Observed observed) {
    var name = ModelAccess.secretName(observed.name());
    return observed.secrets().stream()
        .filter(secret -> name.equals(secret.getMetadata().getName()))
        .findFirst();
  }

  /** The cache may lag behind what was written a moment ago, and pods have that key by now. */
  private Optional<Secret> loadLive(Observed observed) {
    return Optional.ofNullable(
        client
            .secrets()
            .inNamespace(observed.namespace())
            .withName(ModelAccess.secretName(observed.name()))
            .get());
  }
}
