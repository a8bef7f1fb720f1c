package network.mandala.tenant.service;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainCertificate;
import network.mandala.crds.agent.DomainSharing;
import network.mandala.crds.agent.DomainState;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.domain.DomainProof;
import network.mandala.domain.HostName;
import network.mandala.tenant.api.Domains;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.Domain;

/** Domains in the specs of a project's Agents. The operator verifies them later. */
record DomainService(Scope scope) implements Domains {
  @Override
  public List<Domain> list() {
    var domains = new ArrayList<Domain>();
    for (var agent : agents()) {
      for (var target : DomainTarget.values()) {
        hosts(agent, target).forEach(host -> domains.add(domain(host, agent, target)));
      }
    }
    var routed = domains.stream().map(Domain::host).collect(Collectors.toSet());
    older().domains().stream()
        .filter(domain -> !routed.contains(domain.host()))
        .forEach(domains::add);
    return domains;
  }

  @Override
  public Domain add(String given, String agentName, boolean frontend) {
    var host = host(given);
    var target = frontend ? DomainTarget.FRONTEND : DomainTarget.AGENT;
    if (agentName == null && agents().size() != 1 && older().claimDomain(host, target)) {
      return named(host).getFirst();
    }
    var agent = choose(agentName);
    var name = agent.getMetadata().getName();
    TenantError.require(
        !frontend || agent.getSpec().frontend() != null,
        "agent " + name + " has no frontend: leave --frontend out");
    for (var existing : named(host)) {
      if (existing.agent() == null) {
        older().releaseDomain(host);
      } else if (!name.equals(existing.agent()) || existing.leadsTo() != target) {
        throw new TenantError(
            ErrorCode.CONFLICT,
            "agent %1$s already uses %2$s: first run 'mandala domains remove %2$s --project %3$s'"
                .formatted(existing.agent(), host, scope.project()));
      }
    }
    return domain(host, change(name, target, hosts -> hosts.add(host)), target);
  }

  @Override
  public void remove(String given) {
    var host = host(given);
    var found = require(host);
    unshare(host);
    older().releaseDomain(host);
    found.stream()
        .filter(domain -> domain.agent() != null)
        .forEach(domain -> change(domain.agent(), domain.leadsTo(), hosts -> hosts.remove(host)));
  }

  @Override
  public Domain share(String given, String account) {
    var host = host(given);
    TenantError.require(
        account.matches(DomainSharing.ACCOUNT),
        "that is not an account: copy the one that 'mandala domains list' shows at the other provider, which begins with acme:");
    var domain = require(host).getFirst();
    TenantError.require(
        domain.agent() != null, "no agent has " + host + " yet: run 'mandala agent push' first");
    var known = status(host, choose(domain.agent()));
    if (known.isPresent()) {
      var sharing = known.get().sharing();
      TenantError.require(
          sharing != null && !DomainSharing.NOT_OFFERED.equals(sharing.message()),
          host + " is not shared. " + DomainSharing.NOT_OFFERED);
      TenantError.require(
          !account.equals(sharing.account()),
          host + " is not changed. " + DomainSharing.OWN_ACCOUNT);
    }
    return domain(host, setAccount(choose(domain.agent()), host, account), domain.leadsTo());
  }

  @Override
  public void unshare(String given) {
    var host = host(given);
    var sharing =
        agents().stream()
            .filter(agent -> agent.getSpec().sharedDomains().containsKey(host))
            .toList();
    if (sharing.isEmpty()) {
      require(host);
    }
    sharing.forEach(agent -> setAccount(agent, host, null));
  }

  /** A null account removes the host's entry. */
  private Agent setAccount(Agent agent, String host, String account) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").putObject("sharedDomains").put(host, account);
    return scope.manager().mergeStrictly(scope.client().resource(agent), patch);
  }

  private List<Domain> require(String host) {
    var found = named(host);
    if (found.isEmpty()) {
      throw new TenantError(
          ErrorCode.NOT_FOUND,
          "project %1$s has no domain %2$s: see 'mandala domains list --project %1$s'"
              .formatted(scope.project(), host));
    }
    return found;
  }

  private OlderClients older() {
    return scope.installation().olderClients(scope.project());
  }

  private static String host(String given) {
    return HostName.normalise(given)
        .orElseThrow(
            () ->
                new TenantError(
                    ErrorCode.INVALID,
                    "that is not a host name: write it like shop.example.com, in ASCII"));
  }

  private List<Domain> named(String host) {
    return list().stream().filter(domain -> domain.host().equals(host)).toList();
  }

  private Agent change(String name, DomainTarget target, Consumer<Set<String>> edit) {
    return Scope.retry("agent " + name, () -> patch(choose(name), target, edit));
  }

  private Agent patch(Agent agent, DomainTarget target, Consumer<Set<String>> edit) {
    var hosts = new LinkedHashSet<>(hosts(agent, target));
    edit.accept(hosts);
    var version = Map.of("resourceVersion", agent.getMetadata().getResourceVersion());
    return scope
        .manager()
        .merge(
            scope.client().resource(agent),
            Map.of("metadata", version, "spec", specPatch(agent, target, hosts)));
  }

  /** Only an admin shares a domain, so a new one loses the entry that was left behind for it. */
  static Map<String, Object> specPatch(Agent agent, DomainTarget target, Set<String> hosts) {
    var field = Collections.singletonMap("domains", hosts.isEmpty() ? null : hosts);
    var spec =
        new TreeMap<String, Object>(
            target == DomainTarget.AGENT ? field : Map.of("frontend", field));
    var unshared = new TreeMap<String, String>();
    agent.getSpec().sharedDomains().keySet().stream()
        .filter(host -> hosts.contains(host) && !hosts(agent, target).contains(host))
        .forEach(host -> unshared.put(host, null));
    if (!unshared.isEmpty()) {
      spec.put("sharedDomains", unshared);
    }
    return spec;
  }

  private Agent choose(String name) {
    var agents = agents();
    if (agents.isEmpty()) {
      throw new TenantError(
          ErrorCode.INVALID,
          "project " + scope.project() + " has no agent: run 'mandala agent push' first");
    }
    var names = agents.stream().map(agent -> agent.getMetadata().getName()).toList();
    int index = name == null && names.size() == 1 ? 0 : names.indexOf(name);
    if (index < 0) {
      throw new TenantError(
          ErrorCode.INVALID,
          "--agent must name an agent of project %s: %s"
              .formatted(scope.project(), String.join(", ", names)));
    }
    return agents.get(index);
  }

  private List<Agent> agents() {
    return scope.list(Agent.class);
  }

  private static List<String> hosts(Agent agent, DomainTarget target) {
    var spec = agent.getSpec();
    return switch (target) {
      case AGENT -> spec.domains();
      case FRONTEND -> spec.frontend() == null ? List.of() : spec.frontend().domains();
    };
  }

  private Domain domain(String host, Agent agent, DomainTarget target) {
    var name = agent.getMetadata().getName();
    var proof =
        target == DomainTarget.AGENT
            ? DomainProof.ofAgent(scope.projectId())
            : DomainProof.ofFrontend(scope.projectId());
    var record = new Domain.TxtRecord(DomainProof.recordName(host), proof.recordValue());
    var next =
        "Create the TXT record %s with the value %s".formatted(record.name(), record.value());
    return status(host, agent)
        .map(
            status ->
                new Domain(
                    host,
                    name,
                    target,
                    status.state(),
                    status.message(),
                    record,
                    certificate(status.certificate()),
                    sharing(status.sharing(), agent.getSpec().sharedDomains().get(host))))
        .orElseGet(() -> new Domain(host, name, target, DomainState.PENDING, next, record));
  }

  private static Optional<DomainStatus> status(String host, Agent agent) {
    return Stream.ofNullable(agent.getStatus())
        .flatMap(status -> status.domains().stream())
        .filter(status -> status.host().equals(host))
        .findFirst();
  }

  private Domain.Certificate certificate(DomainCertificate known) {
    return known == null
        ? null
        : new Domain.Certificate(
            known.isValidAt(scope.clock().instant()), known.expiresAt(), known.message());
  }

  private static DomainSharing sharing(DomainSharing known, String wanted) {
    return known == null || known.message() != null || Objects.equals(known.sharedWith(), wanted)
        ? known
        : new DomainSharing(
            known.account(), known.sharedWith(), "The change of sharing is not in effect yet.");
  }
}
