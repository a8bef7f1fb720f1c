package network.mandala.tenant.service.portable;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.List;
import network.mandala.agent.application.Applications;
import network.mandala.agent.spec.FieldSet;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/** The rules for an application that an archive replaces. Pure. */
public final class Standby {
  private Standby() {}

  /**
   * Refuses to replace a part of an application, or an agent that is no part of it.
   *
   * @param names those that the archive's agents get, the main one first
   */
  public static void requireReplaceable(List<Agent> all, List<String> names) {
    var main = names.getFirst();
    var services = Applications.allServicesOf(main, all);
    for (var agent : all) {
      var name = agent.getMetadata().getName();
      boolean belongs =
          name.equals(main) ? Applications.mainOf(agent).isEmpty() : services.contains(agent);
      if (belongs != names.contains(name)) {
        throw new TenantError(
            ErrorCode.CONFLICT,
            (belongs
                    ? "the archive lacks the service %1$s, which would go on with the new data: first run 'mandala agent delete %1$s'"
                    : "agent %1$s belongs to another application, so it is not replaced: import with another --name")
                .formatted(name));
      }
    }
  }

  /** The archive's agent with the domains of the one that it replaces. */
  public static ArchivedAgent successor(Agent existing, ArchivedAgent content) {
    ObjectNode spec = content.spec().deepCopy();
    var kept = Json.object();
    keepDomains(existing.getSpec().domains(), spec, kept);
    var frontend = existing.getSpec().frontend();
    if (frontend != null
        && !frontend.domains().isEmpty()
        && spec.get("frontend") instanceof ObjectNode fields) {
      keepDomains(frontend.domains(), fields, kept.putObject("frontend"));
    }
    return new ArchivedAgent(
        content.name(),
        spec,
        FieldSet.parse(content.manualFields()).plus(FieldSet.of(kept)).copy(),
        content.annotations(),
        content.suspended(),
        content.source(),
        content.images(),
        content.secrets());
  }

  private static void keepDomains(List<String> domains, ObjectNode parent, ObjectNode kept) {
    if (!domains.isEmpty()) {
      var all = new LinkedHashSet<>(domains);
      parent.path("domains").forEach(domain -> all.add(domain.asText()));
      parent.set("domains", Json.PLAIN.valueToTree(all));
      kept.set("domains", Json.PLAIN.valueToTree(domains));
    }
  }
}
