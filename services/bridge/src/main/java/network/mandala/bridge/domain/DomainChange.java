package network.mandala.bridge.domain;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainTarget;

/** Computes the patch that gives an Agent its project's domains. */
final class DomainChange {

  private DomainChange() {}

  /** The changed spec fields; empty if nothing changes. Other domains are kept. */
  static Optional<Map<String, Object>> of(
      Agent agent, List<ProjectDomain> wanted, Set<String> dropped) {
    var change = new TreeMap<String, Object>();
    var now = agent.getSpec().domains();
    var then = changed(now, wanted, dropped, DomainTarget.AGENT);
    if (!then.equals(now)) {
      change.put("domains", then);
    }
    var before = new LinkedHashSet<>(now);
    var after = new LinkedHashSet<>(then);
    var frontend = agent.getSpec().frontend();
    if (frontend != null) {
      var thenOfFrontend = changed(frontend.domains(), wanted, dropped, DomainTarget.FRONTEND);
      if (!thenOfFrontend.equals(frontend.domains())) {
        change.put("frontend", Map.of("domains", thenOfFrontend));
      }
      before.addAll(frontend.domains());
      after.addAll(thenOfFrontend);
    }
    // Only an admin shares a domain, so one that goes or comes back is not shared.
    var unshared = new TreeMap<String, String>();
    agent.getSpec().sharedDomains().keySet().stream()
        .filter(host -> before.contains(host) != after.contains(host))
        .forEach(host -> unshared.put(host, null));
    if (!unshared.isEmpty()) {
      change.put("sharedDomains", unshared);
    }
    return change.isEmpty() ? Optional.empty() : Optional.of(change);
  }

  private static List<String> changed(
      List<String> now, List<ProjectDomain> wanted, Set<String> dropped, DomainTarget target) {
    var then = new LinkedHashSet<>(now);
    then.removeAll(dropped);
    for (var domain : wanted) {
      if (domain.target() == target) {
        then.add(domain.host());
      } else {
        then.remove(domain.host());
      }
    }
    return List.copyOf(then);
  }
}
