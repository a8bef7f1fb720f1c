package network.mandala.operator.agent.act;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.agent.AgentModels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.apikey.AgentKey;
import network.mandala.ledger.apikey.ApiKeys;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.operator.agent.decide.AgentAction;
import network.mandala.operator.agent.decide.ModelKeyActions;
import network.mandala.operator.agent.decide.release.ModelAccess;
import network.mandala.operator.agent.observe.AgentEventSources;
import network.mandala.operator.funding.LedgerClient;
import network.mandala.operator.reconcile.Labels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes agents' model API keys to the ledger, and deletes the Secrets of revoked ones. */
public record ModelKeys(
    KubernetesClient client, LedgerClient ledgerClient, AgentEventSources sources) {
  public static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(ModelKeys.class);

  List<HasMetadata> issue(AgentAction.IssueModelKey action, String agent) {
    // The cache may lack a key that was written a moment ago, and pods have that key by now.
    var stored = client.resource(action.placeholder()).get();
    if (stored != null) {
      return ModelKeyActions.withStored(action, stored);
    }
    var made = keys().createForAgent(action.account(), agent, limits(action.models()));
    return ModelKeyActions.withKey(action, made.key().id(), made.secret().reveal());
  }

  void limit(AgentAction.LimitModelKey action, String agent) {
    keys().limitAgent(action.account(), agent, limits(action.models()));
    action
        .stored()
        .ifPresent(secret -> noteBudget(secret, ModelKeyActions.budgetOf(action.models())));
  }

  private void noteBudget(Secret secret, String budget) {
    new FieldManager(Labels.FIELD_MANAGER)
        .annotate(client.resource(secret), Map.of(ObjectAnnotations.MODEL_BUDGET, budget));
  }

  /** A ledger outage does not block the agent's deletion. */
  void revoke(String account, String agent) {
    try {
      keys().revokeOfAgent(account, agent);
    } catch (LedgerUnavailable e) {
      log.warn("Cannot revoke the model API key of agent {}: {}", agent, e.toString());
    }
  }

  /** An agent has an account only where there is a ledger. */
  private ApiKeys keys() {
    return ledgerClient.apiKeys().orElseThrow();
  }

  /**
   * Deletes each Secret whose key is revoked, and corrects each noted budget that the ledger does
   * not have. Its agent is then reconciled, and gets a new key or its budget. Asks the ledger once
   * for all agents. Runs on the leader.
   */
  public void followLedger() {
    // Before the query: a key is in the ledger before it is in a Secret.
    var secrets = new HashMap<String, List<Secret>>();
    sources
        .secrets()
        .filter(ModelKeys::holdsKey)
        .forEach(
            secret ->
                sources
                    .projectId(secret.getMetadata().getNamespace())
                    .ifPresent(
                        id -> secrets.computeIfAbsent(id, _ -> new ArrayList<>()).add(secret)));
    loadAgentsWithKeys(secrets.keySet())
        .ifPresent(
            agents ->
                secrets.forEach(
                    (project, ofProject) ->
                        ofProject.forEach(
                            secret -> follow(secret, agents.getOrDefault(project, Map.of())))));
  }

  private void follow(Secret secret, Map<String, AgentKey> validKeyByAgent) {
    try {
      if (isRevoked(secret, validKeyByAgent)) {
        delete(secret);
      } else {
        findOtherBudget(secret, validKeyByAgent.get(Labels.label(secret, LabelKeys.AGENT)))
            .ifPresent(budget -> noteBudget(secret, budget));
      }
    } catch (KubernetesClientException e) {
      log.warn(
          "Secret {} is checked again later: {}", secret.getMetadata().getName(), e.getMessage());
    }
  }

  /**
   * After a restore with a later ledger, the agent's valid key may be another than the Secret's.
   */
  public static boolean isRevoked(Secret secret, Map<String, AgentKey> validKeyByAgent) {
    var valid = validKeyByAgent.get(Labels.label(secret, LabelKeys.AGENT));
    var id = Labels.annotation(secret, ObjectAnnotations.MODEL_KEY);
    return valid == null || !(id.isEmpty() || id.equals(Long.toString(valid.id())));
  }

  /** The ledger's budget, if the Secret notes another, as it does after a restore. */
  public static Optional<String> findOtherBudget(Secret secret, AgentKey key) {
    var noted = Labels.annotation(secret, ObjectAnnotations.MODEL_BUDGET);
    return Optional.of(Long.toString(key.dailyBudget().value()))
        .filter(budget -> !noted.isEmpty() && !noted.equals(budget));
  }

  private Optional<Map<String, Map<String, AgentKey>>> loadAgentsWithKeys(Set<String> projectIds) {
    try {
      return ledgerClient.apiKeys().map(keys -> keys.agentsWithKeys(projectIds));
    } catch (LedgerUnavailable e) {
      log.debug("Revoked model API keys are looked for again later", e);
      return Optional.empty();
    }
  }

  private void delete(Secret secret) {
    var metadata = secret.getMetadata();
    // The version keeps a late cache from deleting the next key.
    client.resource(secret).lockResourceVersion(metadata.getResourceVersion()).delete();
    log.info(
        "Deleted Secret {} in namespace {}: its key is revoked",
        metadata.getName(),
        metadata.getNamespace());
  }

  private static boolean holdsKey(Secret secret) {
    return secret
            .getMetadata()
            .getName()
            .equals(ModelAccess.secretName(Labels.label(secret, LabelKeys.AGENT)))
        && !Labels.annotation(secret, ObjectAnnotations.CREATE_ONCE).isEmpty()
        && !secret.isMarkedForDeletion();
  }

  private static KeyLimits limits(AgentModels models) {
    var budget = models.dailyBudgetSatoshis();
    return new KeyLimits(
        0, Satoshis.ZERO, budget == null ? Satoshis.ZERO : Satoshis.of(budget.longValue()));
  }
}
