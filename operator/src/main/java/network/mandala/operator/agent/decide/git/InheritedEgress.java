package network.mandala.operator.agent.decide.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.spec.PlannedFields;
import network.mandala.crds.agent.AgentEgress;
import network.mandala.crds.agent.EgressSecret;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.operator.reconcile.Hashes;

/** A service or preview gets its parent's secrets, so it gets its parent's limits too. Pure. */
final class InheritedEgress {

  private InheritedEgress() {}

  /**
   * Returns the child's limits, or null. A rule follows the parent only if it came from there, and
   * hides no value of the child itself.
   */
  static AgentEgress of(JsonNode child, AgentEgress ofParent) {
    var had = in(child.path("spec"));
    if (had == null) {
      return ofParent;
    }
    // What a preview's own files declare was not given by a person.
    var given =
        PlannedFields.variablesIn(PlannedFields.OF_PARENT.rest(child)).stream()
            .filter(PlannedFields.variablesIn(PlannedFields.OF_REPOSITORY.rest(child))::contains)
            .toList();
    var own =
        had.secrets().stream()
            .filter(
                secret -> given.contains(secret.name()) || !recorded(child).contains(hash(secret)))
            .toList();
    if (ofParent == null) {
      return own.isEmpty() ? null : had;
    }
    var secrets = new LinkedHashMap<String, EgressSecret>();
    Stream.concat(ofParent.secrets().stream(), own.stream())
        .forEach(secret -> secrets.put(secret.name(), secret));
    return new AgentEgress(ofParent.hosts(), List.copyOf(secrets.values()));
  }

  /** Whether the child has the limits of a limited parent, and the record of them. */
  static boolean isCurrent(JsonNode child, AgentEgress ofParent) {
    return of(child, ofParent).equals(in(child.path("spec")))
        && recorded(child).equals(shared(child, ofParent));
  }

  /** Notes in the child which rules it shares with its parent, whose limits may be null. */
  static void record(ObjectNode child, AgentEgress ofParent) {
    if (ofParent == null && of(child, null) != null) {
      // The child keeps its limits, and those from the parent must follow it again later.
      return;
    }
    var shared = ofParent == null ? "" : shared(child, ofParent);
    if (!shared.equals(recorded(child))) {
      child
          .withObject("/metadata/annotations")
          .put(ResourceAnnotations.PARENT_SECRET_RULES, shared);
    }
  }

  private static String shared(JsonNode child, AgentEgress ofParent) {
    return of(child, ofParent).secrets().stream()
        .filter(ofParent.secrets()::contains)
        .map(InheritedEgress::hash)
        .collect(Collectors.joining(" "));
  }

  private static String recorded(JsonNode child) {
    return child.at("/metadata/annotations").path(ResourceAnnotations.PARENT_SECRET_RULES).asText();
  }

  private static String hash(EgressSecret rule) {
    return Hashes.hex(Json.text(rule), 16);
  }

  /** Null if the spec has no limits. */
  static AgentEgress in(JsonNode spec) {
    return Json.PLAIN.convertValue(spec.get("egress"), AgentEgress.class);
  }
}
