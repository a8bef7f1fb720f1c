package network.mandala.bridge.tenant;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import network.mandala.bridge.deploy.Deployments;
import network.mandala.bridge.deploy.RequestedAgent;
import network.mandala.bridge.domain.AgentDomains;
import network.mandala.bridge.domain.DomainClaims;
import network.mandala.bridge.environment.Environments;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.crds.project.Project;
import network.mandala.tenant.api.view.Domain;
import network.mandala.tenant.service.OlderClients;

/** Keeps what /api/v1 shows and sets in step with the service. */
public record ApiV1State(
    Project project,
    String actor,
    Environments environments,
    Deployments deployments,
    DomainClaims claims,
    AgentDomains agentDomains)
    implements OlderClients {
  @Override
  public List<String> projectSecrets() {
    return environments.forPods(project);
  }

  @Override
  public Agent deploy(
      String agent, Map<String, Object> spec, Function<Map<String, String>, Agent> write) {
    var withoutValues = new TreeMap<>(spec);
    withoutValues.remove("env");
    var applied =
        deployments.record(
            project.getMetadata().getName(),
            actor,
            new RequestedAgent(agent, "", withoutValues),
            write);
    if (!claims.of(project).isEmpty()) {
      agentDomains.write(project);
    }
    return applied;
  }

  @Override
  public List<Domain> domains() {
    return claims.of(project).stream()
        .map(domain -> new Domain(domain.host(), null, domain.target(), null, null, null))
        .toList();
  }

  @Override
  public boolean claimDomain(String host, DomainTarget target) {
    claims.require(project, host, target);
    return true;
  }

  @Override
  public void releaseDomain(String host) {
    claims.release(project, host);
  }
}
