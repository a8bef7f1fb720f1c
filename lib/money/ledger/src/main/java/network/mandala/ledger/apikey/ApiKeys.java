package network.mandala.ledger.apikey;

import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The keys of all projects. */
public interface ApiKeys {
  /**
   * @param name for display, at most 100 characters; may be empty
   * @param expiresAt null: never
   */
  NewApiKey create(String projectId, String name, KeyLimits limits, Instant expiresAt);

  /** Fails if a key has this secret already. */
  NewApiKey create(
      ApiKeySecret secret,
      String projectId,
      String name,
      KeyLimits limits,
      Instant expiresAt,
      KeyOrigin origin);

  /**
   * Gives a key that is not revoked another parent. It then expires when it was asked to, and no
   * longer with a token.
   *
   * @param parent as in {@link KeyOrigin}
   */
  void adopt(long id, String parent);

  /**
   * Creates an agent's key and revokes its previous one.
   *
   * @param agent its name
   */
  NewApiKey createForAgent(String projectId, String agent, KeyLimits limits);

  /** Changes what an agent may spend from now on. */
  void limitAgent(String projectId, String agent, KeyLimits limits);

  /** For each of these projects' IDs, each agent's key that is not revoked. One query. */
  Map<String, Map<String, AgentKey>> agentsWithKeys(Set<String> projectIds);

  /** Revokes an agent's key, if it has one. */
  void revokeOfAgent(String projectId, String agent);

  /**
   * All of a project, the newest first.
   *
   * @param month whose use is told
   */
  List<KeyUse> of(String projectId, YearMonth month);

  /**
   * Revokes a key permanently. Idempotent.
   *
   * @return the key; empty if there is none with this id
   */
  Optional<ApiKey> revoke(long id);

  /**
   * The key of an open project, whatever its state. One query also reads its parent token, so this
   * needs today's schema.
   */
  Optional<ApiKey> find(ApiKeySecret secret);

  /**
   * Counts a call for the key's limit, for all replicas together.
   *
   * @return false if there were as many as it may make in this minute
   */
  boolean countCall(ApiKey key, Instant now);
}
