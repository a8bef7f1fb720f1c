package network.mandala.admin.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mandala.agent.spec.PlannedFields;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.AgentEgress;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.DatabaseAnnotations;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.tenant.api.request.AccessChoice;

/**
 * A workload of the full backup, with the later backup's settings of who may call it. Pure.
 *
 * @param notes each continues a sentence that begins with the workload
 */
record NewerSettings(SavedObject object, List<String> notes) {
  private static final List<String> ACCESS_FIELDS =
      List.of("access", "visibility", "openPaths", "price");
  private static final List<Access> CLOSED_TO_OPEN =
      List.of(Access.PRIVATE, Access.MEMBERS, Access.PUBLIC);

  /** Both are one Agent, Spore or Runner. */
  static NewerSettings merge(SavedObject older, SavedObject newer) {
    var merged = older.copy();
    var notes = new ArrayList<String>();
    if (older.kind() == ResourceKind.AGENT) {
      notes.addAll(mergeAgent(merged.json(), newer.json()));
    } else {
      copy(List.of("suspend", "pricing"), newer.json(), merged.json());
    }
    var taken = differences(older.json(), merged.json());
    if (!taken.isEmpty()) {
      notes.add("takes %s from the later backup".formatted(String.join(", ", taken)));
    }
    var lost = differences(merged.json(), newer.json());
    if (!lost.isEmpty()) {
      notes.add("loses the later changes of " + String.join(", ", lost));
    }
    return new NewerSettings(merged, notes);
  }

  /** The names of the spec's fields that differ. */
  static List<String> differences(JsonNode one, JsonNode other) {
    return Stream.of(one, other)
        .flatMap(object -> object.path("spec").properties().stream())
        .map(field -> field.getKey())
        .distinct()
        .filter(field -> !one.path("spec").path(field).equals(other.path("spec").path(field)))
        .sorted()
        .toList();
  }

  private static List<String> mergeAgent(ObjectNode agent, ObjectNode newer) {
    var notes = new ArrayList<String>();
    // The later release may be the first with a sign-in of its own, or without a fault.
    boolean hasOtherRelease = !agent.at("/status/release").equals(newer.at("/status/release"));
    if (!hasOtherRelease || newer.at("/spec/suspend").asBoolean()) {
      copy(List.of("suspend"), newer, agent);
    }
    var hidden = agent.at("/spec/egress/secrets");
    var later = accessOf(newer);
    if (hasOtherRelease && later.opens(accessOf(agent))) {
      notes.add(
          "is not opened further: it was opened, or got another price, with a release that the full backup lacks");
      if (openness(newer) < openness(agent)) {
        // The price goes too, because only a public agent has one.
        copyAccess(List.of("access", "visibility", "price"), newer, agent);
      }
      // An agent without restrictions lists no open paths, and has all of them.
      if (later.restricts()) {
        retainCommon("/spec/openPaths", agent, newer);
      }
    } else {
      copyAccess(ACCESS_FIELDS, newer, agent);
    }
    // Without limits, the old release would get secrets that it has never seen.
    if (newer.path("spec").has("egress")) {
      copy(List.of("egress"), newer, agent);
      keepHiddenSecrets(hidden, agent);
    }
    retainCommon("/spec/domains", agent, newer);
    retainCommon("/spec/frontend/domains", agent, newer);
    copy(List.of("sharedDomains"), newer, agent);
    resolveContradictions(agent);
    mergePreviews(agent, newer);
    // The volume and the Secret get the old password, and the operator replaces it once more.
    var before = agent.at("/metadata/annotations").deepCopy();
    copyAnnotations(key -> key.startsWith(DatabaseAnnotations.rotate("")), newer, agent);
    if (!before.equals(agent.at("/metadata/annotations"))) {
      notes.add("gets a new database password, because the restored one was rotated since");
    }
    return notes;
  }

  /** The full backup brings back secrets that were unset since. */
  private static void keepHiddenSecrets(JsonNode hidden, ObjectNode agent) {
    var later = agent.at("/spec/egress/secrets").findValues("name");
    hidden
        .valueStream()
        .filter(secret -> !later.contains(secret.get("name")))
        .limit(AgentEgress.MAX_SECRETS - later.size())
        .forEach(secret -> agent.withArray("/spec/egress/secrets").add(secret));
  }

  private static void copyAccess(List<String> fields, ObjectNode from, ObjectNode to) {
    if (!to.at("/spec/visibility").equals(from.at("/spec/visibility"))) {
      // It holds --no-public, from which the next push derives the visibility.
      copyAnnotations(ResourceAnnotations.APPLICATION::equals, from, to);
    }
    copy(fields, from, to);
  }

  /** The API server would refuse the agent. */
  private static void resolveContradictions(ObjectNode agent) {
    var spec = agent.withObjectProperty("spec");
    if (accessOf(agent).access() == Access.PRIVATE) {
      spec.remove(List.of("domains", "frontend"));
    }
    boolean hasNoPort = spec.has("schedule") || (spec.has("ports") && spec.get("ports").isEmpty());
    if (spec.has("price") && hasNoPort) {
      // Without its price, a push that adds a port would make it free for all.
      spec.put("access", "members").remove("price");
    }
  }

  /** A pull request that was closed since would get its preview back. */
  private static void mergePreviews(ObjectNode agent, ObjectNode newer) {
    if (agent.at("/spec/source/git") instanceof ObjectNode git) {
      git.remove("previews");
      if (git.path("url").equals(newer.at("/spec/source/git/url"))) {
        newer.at("/spec/source/git").optional("previews").ifPresent(it -> git.set("previews", it));
      }
    }
    copyAnnotations(
        key ->
            key.startsWith(ResourceAnnotations.PULL_REQUEST_PREFIX)
                || key.equals(ResourceAnnotations.PULL_REQUESTS_OF),
        newer,
        agent);
  }

  /**
   * Copies fields of the spec, with the record of whether a repository planned them. A changed
   * field loses its managers, so that an apply which leaves it out does not remove it.
   */
  private static void copy(List<String> fields, ObjectNode from, ObjectNode to) {
    var spec = to.withObjectProperty("spec");
    for (var field : fields) {
      if (!spec.path(field).equals(from.path("spec").path(field))) {
        spec.remove(field);
        from.path("spec").optional(field).ifPresent(value -> spec.set(field, value.deepCopy()));
        for (var manager : to.at("/metadata/managedFields")) {
          if (manager.at("/fieldsV1/f:spec") instanceof ObjectNode owned) {
            owned.remove("f:" + field);
          }
        }
      }
    }
    for (var planned : PlannedFields.values()) {
      planned.copyOrigins(fields, from, to);
    }
  }

  private static void copyAnnotations(Predicate<String> keys, ObjectNode from, ObjectNode to) {
    if (to.at("/metadata/annotations") instanceof ObjectNode annotations) {
      annotations.properties().removeIf(annotation -> keys.test(annotation.getKey()));
    }
    from.at("/metadata/annotations").properties().stream()
        .filter(annotation -> keys.test(annotation.getKey()))
        .forEach(it -> to.withObject("/metadata/annotations").set(it.getKey(), it.getValue()));
  }

  private static void retainCommon(String list, ObjectNode agent, ObjectNode newer) {
    if (agent.at(list) instanceof ArrayNode values) {
      values.removeIf(value -> newer.at(list).valueStream().noneMatch(value::equals));
    }
  }

  private static int openness(ObjectNode agent) {
    return CLOSED_TO_OPEN.indexOf(accessOf(agent).access());
  }

  private static AccessChoice accessOf(ObjectNode agent) {
    var fields = agent.withObjectProperty("spec").deepCopy().retain(ACCESS_FIELDS);
    return AccessChoice.of(Json.PLAIN.convertValue(fields, AgentSpec.class));
  }
}
