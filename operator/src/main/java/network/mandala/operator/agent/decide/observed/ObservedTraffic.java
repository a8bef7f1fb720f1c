package network.mandala.operator.agent.decide.observed;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.List;
import java.util.Objects;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.operator.certificate.ProvidedNames;
import network.mandala.operator.project.ProjectGate;

/** The part of {@link Observed} on which routes, domains, certificates and access depend. */
public record ObservedTraffic(
    Agent agent,
    AgentSettings settings,
    ProjectGate project,
    Deployment deployment,
    Ingress ingress,
    ObservedGateway gateway,
    ObservedFrontend frontend,
    List<DomainDecision> domains,
    List<Secret> secrets,
    ProvidedNames certificate,
    Lease activity,
    String activatorAddress,
    ObservedAccess access)
    implements ObservedAgent {

  /** Whether its routes are HTTPRoutes instead of Ingresses. */
  public boolean usesGateway() {
    return settings.ingress().gateway().isSet();
  }

  /** Domains whose verification changed, and so possibly their owner. */
  public List<String> changedDomains() {
    return domains.stream()
        .map(DomainDecision::status)
        .filter(
            now ->
                status().domains().stream()
                    .filter(before -> before.host().equals(now.host()))
                    .noneMatch(
                        before ->
                            before.state() == now.state()
                                && Objects.equals(before.missingSince(), now.missingSince())))
        .map(DomainStatus::host)
        .toList();
  }
}
