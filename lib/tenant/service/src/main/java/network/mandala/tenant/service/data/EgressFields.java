package network.mandala.tenant.service.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import network.mandala.agent.application.Applications;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentEgress;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.EgressChoice;

/**
 * Decides {@code spec.egress}, which stays when a push leaves it out, and which no file of a source
 * can change. Pure.
 */
public final class EgressFields {

  private EgressFields() {}

  /**
   * Returns an agent's limits, or null. A service without any begins with those of its main agent.
   * Each argument may be null.
   */
  public static AgentEgress after(EgressChoice choice, Agent before, Agent main) {
    var had = of(before) == null ? of(main) : of(before);
    return choice == null ? had : choice.over(had);
  }

  /**
   * Refuses a repository's service or preview, to which the operator would give its parent's limits
   * again.
   */
  public static List<Agent> servicesToChange(Agent agent, List<Agent> all) {
    var name = agent.getMetadata().getName();
    for (var parent : all) {
      TenantError.require(
          !agent.hasOwnerReferenceFor(parent)
              || of(parent) == null
              || parent.getSpec().source().git() == null,
          "agent %s has the allowed hosts of %s: change them there"
              .formatted(name, parent.getMetadata().getName()));
    }
    return Applications.allServicesOf(name, all);
  }

  /** The main agent's change, without new hosts for a secret that the service hides on its own. */
  public static EgressChoice forService(EgressChoice choice, Agent service, Agent main) {
    var secrets = new ArrayList<>(choice.secrets());
    if (of(service) != null) {
      of(service).secrets().stream()
          .filter(rule -> of(main) == null || !of(main).secrets().contains(rule))
          .forEach(
              own ->
                  secrets.removeIf(
                      secret -> secret.name().equals(own.name()) && !secret.equals(own)));
    }
    return new EgressChoice(
        choice.allowHosts(), choice.removeHosts(), secrets, choice.revealSecrets(), choice.open());
  }

  /** A mistyped name must not pass for a closed host. */
  public static void requireEffect(EgressChoice choice, Agent before) {
    for (var host : choice.removeHosts()) {
      TenantError.require(
          of(before) != null && of(before).hosts().contains(host),
          "agent %1$s has no allowed host '%2$.60s': 'mandala agent status %1$s' lists them"
              .formatted(before.getMetadata().getName(), host));
    }
  }

  /** The secret to which a hidden variable refers could stay readable. */
  public static void requireNoReference(EgressChoice choice, AgentSpec spec) {
    for (var secret : choice.secrets()) {
      TenantError.require(
          spec.secretEnv().containsKey(secret.name())
              || !spec.env().getOrDefault(secret.name(), "").contains("${{"),
          "%s only refers to another variable, which could stay readable: name that one in --secret-host"
              .formatted(secret.name()));
    }
  }

  /** A mistyped name would give the program the secret that was meant. */
  public static void requireSecrets(EgressChoice choice, JsonNode spec) {
    for (var secret : choice.secrets()) {
      TenantError.require(
          spec.path("secretEnv").has(secret.name()),
          "--secret-host names %1$s, which is no secret of this agent: add --secret %1$s, or correct the name"
              .formatted(secret.name()));
    }
  }

  /** Says what a change does that its author may not expect. The earlier agent may be null. */
  public static List<String> notes(Agent before, AgentSpec after) {
    var had = of(before);
    var has = after.egress();
    if (has == null || has.equals(had)) {
      return has == null && had != null ? List.of("from now on, it reaches every host") : List.of();
    }
    var hosts = new TreeSet<>(has.hosts());
    var notes = new ArrayList<String>();
    for (var secret : has.secrets()) {
      hosts.addAll(secret.hosts());
      var name = secret.name();
      if (had != null && had.secrets().stream().anyMatch(earlier -> earlier.name().equals(name))) {
        continue;
      }
      if (!after.secretEnv().containsKey(name)) {
        notes.add(
            "warning: it has no secret %1$s, and gets only a placeholder under that name: run 'mandala agent env set' with --secret %1$s"
                .formatted(name));
      } else if (before != null
          && after.secretEnv().get(name).equals(before.getSpec().secretEnv().get(name))) {
        notes.add(
            "the program has seen %s, and may have stored it: replace its value".formatted(name));
      }
    }
    notes.addFirst(
        "outside its project, its program reaches "
            + (hosts.contains("*")
                ? "every host, by HTTP and HTTPS only"
                : hosts.isEmpty() ? "no host" : "only " + String.join(", ", hosts)));
    return notes;
  }

  static AgentEgress of(Agent agent) {
    return agent == null ? null : agent.getSpec().egress();
  }
}
