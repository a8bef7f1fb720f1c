package network.mandala.operator.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Objects;
import network.mandala.crds.agent.AgentEgress;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.http.Json;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.simulation.Container.Role;
import network.mandala.operator.simulation.Invariants.Rule;

/** Checks the invariants about allowed hosts and hidden secrets. */
record EgressChecks(Invariants invariants, Store store, People people, Kubelet kubelet) {

  void settled(JsonNode agent) {
    var name = Store.name(agent);
    var egress = Json.PLAIN.convertValue(agent.get("spec"), AgentSpec.class).egress();
    var main =
        store
            .find("agents", People.AGENT)
            .filter(found -> found.equals(agent) || !Store.owners(agent).isEmpty());
    main.map(people::egressOf)
        .ifPresent(
            wanted ->
                invariants.require(
                    wanted.equals(egress)
                        || (!name.equals(People.AGENT)
                            && ((egress != null && egress.hosts().equals(wanted.hosts()))
                                || !(main.get().at("/spec/source").has("git")
                                    && !Store.label(agent, LabelKeys.PARENT).isEmpty()))
                            && hidesAsMuch(egress, wanted)),
                    Rule.EGRESS_STAYS,
                    "%s has %s, not %s",
                    name,
                    egress,
                    wanted));
    var proxies = running(name, Role.PROXY);
    if (egress == null) {
      invariants.require(proxies.isEmpty(), Rule.PROXY_FOLLOWS, "%s is left", proxies);
      return;
    }
    boolean hides = !egress.secrets().isEmpty();
    for (var program : running(name, Role.PROGRAM)) {
      invariants.require(
          Store.label(program.pod(), LabelKeys.EGRESS).equals(Labels.RESTRICTED)
              && !(hides && program.variables().containsKey("TOKEN")),
          Rule.EGRESS_STAYS,
          "%s is open, or has the secret",
          program);
    }
    invariants.require(
        proxies.size() == 1 || running(name, Role.PROGRAM, Role.RELEASE_COMMAND).isEmpty(),
        Rule.PROXY_FOLLOWS,
        "%s has the proxies %s",
        name,
        proxies);
    invariants.require(
        proxies.isEmpty()
            || !running(name, Role.RELEASE_COMMAND).isEmpty()
            || !agent
                .at("/status/conditions/0/reason")
                .asText()
                .matches("Suspended|ProjectSuspended|ProjectBlocked|Sleeping"),
        Rule.PROXY_FOLLOWS,
        "%s runs alone",
        proxies);
    var token =
        store
            .find("secrets", agent.at("/spec/secretEnv/TOKEN/name").asText())
            .filter(_ -> hides)
            .map(secret -> Kubelet.decode(secret.get("data").elements().next()))
            .orElse(null);
    proxies.forEach(
        proxy ->
            invariants.require(
                Objects.equals(token, proxy.variables().get("MANDALA_SECRET_TOKEN")),
                Rule.PROXY_FOLLOWS,
                "%s lacks the secret in force",
                proxy));
  }

  /** A service may keep more from before its main agent was opened. */
  private static boolean hidesAsMuch(AgentEgress service, AgentEgress main) {
    return service != null && service.secrets().containsAll(main.secrets());
  }

  private List<Container> running(String agent, Role... roles) {
    return kubelet.running().stream()
        .filter(container -> container.agent().equals(agent) && container.is(roles))
        .toList();
  }
}
