package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.agent.AgentModels;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.apikey.NewApiKey;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.operator.agent.observed.Observed;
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
      if (!isCached(observed)) {
        return Optional.empty();
      }
      if (isInUse(observed)) {
        return Optional.of(secret(observed).build());
      }
      revoke(observed.projectName(), observed.name());
      return Optional.empty();
    }
    var keys = ledgerClient.apiKeys();
    var project = projectId(observed.projectName());
    if (isCached(observed) || isLive(observed)) {
      if (observed.specChanged() && project.isPresent()) {
        keys.ifPresent(all -> all.limitAgent(project.get(), observed.name(), limits(models)));
      }
      return Optional.of(secret(observed).build());
    }
    return keys.filter(all -> project.isPresent())
        .map(all -> all.createForAgent(project.get(), observed.name(), limits(models)))
        .map(made -> secret(observed).addToData(ModelAccess.KEY, base64(made)).build());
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

  private static SecretBuilder secret(Observed observed) {
    return new SecretBuilder()
        .withNewMetadataLike(observed.names().metadata(ModelAccess.secretName(observed.name())))
        .addToAnnotations(Labels.CREATE_ONCE, "true")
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
        .anyMatch(pod -> pod.getMetadata().getLabels().containsKey(Labels.MODELS));
  }

  private static boolean isCached(Observed observed) {
    var name = ModelAccess.secretName(observed.name());
    return observed.secrets().stream()
        .anyMatch(secret -> name.equals(secret.getMetadata().getName()));
  }

  /** The cache may lag behind what was written a moment ago, and pods have that key by now. */
  private boolean isLive(Observed observed) {
    return client
            .secrets()
            .inNamespace(observed.namespace())
            .withName(ModelAccess.secretName(observed.name()))
            .get()
        != null;
  }
}
