package network.mandala.tenant.service;

import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.DatabaseAnnotations;
import network.mandala.crds.agent.DatabaseStatus;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.tenant.api.Databases;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Engine;

/** Asks the operator by annotations of the Agent, so that no other right is needed. */
record DatabaseService(Scope scope) implements Databases {
  private static final String BACKUP_NAME = "[0-9]{8}T[0-9]{6}Z";

  @Override
  public List<DatabaseStatus> list(String agent) {
    return databases(scope.agent(agent));
  }

  @Override
  public String backup(String agent, Engine engine) {
    return request(running(agent, engine), DatabaseAnnotations.backup(engine.word()), "t");
  }

  @Override
  public String restore(String agent, Engine engine, String backup) {
    TenantError.require(
        backup.matches(BACKUP_NAME),
        "the request names no backup: names look like 20260301T120000Z. For a file, use 'mandala database import'");
    return request(
        running(agent, engine), DatabaseAnnotations.restore(engine.word()), backup + "@");
  }

  @Override
  public String deleteBackup(String agent, Engine engine, String backup) {
    TenantError.require(
        backup.matches(BACKUP_NAME),
        "the request names no backup: names look like 20260301T120000Z, and 'mandala database list' shows them");
    return request(
        running(agent, engine), DatabaseAnnotations.deleteBackup(engine.word()), backup + "@");
  }

  @Override
  public String rotate(String agent, Engine engine) {
    return request(running(agent, engine), DatabaseAnnotations.rotate(engine.word()), "t");
  }

  /** The Agent, which must have this database and not have stopped it. */
  private Agent running(String name, Engine engine) {
    var agent = scope.agent(name);
    return require(agent, engine, agent.getSpec().suspend());
  }

  /** The same for its tools, which also reach the databases of a suspended agent's export. */
  Agent reachable(Agent agent, Engine engine) {
    return require(
        agent,
        engine,
        agent.getSpec().suspend() && !OneOff.copiesData(agent, scope.clock().instant()));
  }

  private static Agent require(Agent agent, Engine engine, boolean isStopped) {
    var name = agent.getMetadata().getName();
    if (databases(agent).stream().noneMatch(database -> database.name().equals(engine.word()))) {
      throw new TenantError(
          ErrorCode.NOT_FOUND,
          "agent %s has no %s: add it to databases in agent-manifest.json, and push"
              .formatted(name, engine.word()));
    }
    if (isStopped) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "agent %s is suspended, and so are its databases: run 'mandala agent resume' first"
              .formatted(name));
    }
    requirePaid(agent);
    for (var condition : agent.getStatus().conditions()) {
      if (AgentReason.VOLUME_OVERFULL.word().equals(condition.getReason())) {
        throw new TenantError(ErrorCode.CONFLICT, condition.getMessage());
      }
    }
    return agent;
  }

  static void requirePaid(Agent agent) {
    if (agent.getStatus() == null) {
      return;
    }
    for (var condition : agent.getStatus().conditions()) {
      if (AgentReason.PROJECT_BLOCKED.word().equals(condition.getReason())) {
        throw new TenantError(ErrorCode.FORBIDDEN, condition.getMessage());
      }
      if (AgentReason.PROJECT_SUSPENDED.word().equals(condition.getReason())) {
        throw new TenantError(ErrorCode.UNPAID, condition.getMessage());
      }
    }
  }

  private String request(Agent agent, String annotation, String prefix) {
    var id = prefix + scope.clock().millis();
    scope.annotate(agent, Map.of(annotation, id));
    return id;
  }

  private static List<DatabaseStatus> databases(Agent agent) {
    return agent.getStatus() == null ? List.of() : agent.getStatus().databases();
  }
}
