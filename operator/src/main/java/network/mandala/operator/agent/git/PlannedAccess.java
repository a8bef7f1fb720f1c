package network.mandala.operator.agent.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies to a repository's plan what a person, or a preview's parent, said about access. Pure.
 *
 * @param given the main agent's spec without the fields that its repository planned
 */
record PlannedAccess(JsonNode given, boolean isPreview) {
  private static final List<String> FIELDS = List.of("access", "openPaths", "price");

  void restrictMain(ObjectNode plan) {
    if (isGuardedPreview()) {
      plan.remove(FIELDS);
    }
    if (given.has("access")) {
      plan.remove("visibility");
    }
  }

  /** Another service with a URL is closed like the main agent, unless it has its own access. */
  void restrictService(ObjectNode plan) {
    if (isGuardedPreview()) {
      plan.remove(isClosed(plan) || !isClosed(given) ? List.of("openPaths") : FIELDS);
    }
    boolean hasUrl =
        !plan.path("visibility").asText().equals("Private")
            && !plan.has("schedule")
            && !(plan.has("ports") && plan.get("ports").isEmpty());
    if (hasUrl && isClosed(given) && !plan.has("access") && !plan.has("price")) {
      plan.set("access", given.get("access"));
    }
  }

  /**
   * Adds the agent's access and its price to a plan that leaves either out, so that no omission
   * opens it. As in a push, a price ends with public access, and one that is named is refused.
   *
   * @param fields that the plan will be applied as
   */
  static void keep(PlannedFields fields, JsonNode agent, ObjectNode plan) {
    boolean namesPrice =
        plan.path("price").findValues("satoshis").stream().anyMatch(price -> price.asLong() > 0);
    for (var field : List.of("access", "price")) {
      agent.path("spec").optional(field).ifPresent(value -> plan.putIfAbsent(field, value));
    }
    var ofPerson = fields.rest(agent);
    if (!namesPrice && isClosed(ofPerson.has("access") ? ofPerson : plan)) {
      plan.remove("price");
    }
  }

  /**
   * A child with its parent's plan. Once that restricts access, a preview loses what its pull
   * request had set while the parent was open, and whatever would contradict the plan.
   */
  static ObjectNode inherit(ObjectNode child, ObjectNode plan) {
    var overruled = new ArrayList<String>();
    if (restricts(plan)) {
      overruled.addAll(FIELDS);
    }
    if (isClosed(plan)) {
      overruled.add("visibility");
    }
    if (plan.path("access").asText().equals("private")) {
      overruled.addAll(List.of("frontend", "domains"));
    }
    return PlannedFields.OF_PARENT.apply(
        PlannedFields.OF_REPOSITORY.without(child, overruled), plan);
  }

  /** The files of a pull request open nothing that its parent has closed. */
  private boolean isGuardedPreview() {
    return isPreview && restricts(given);
  }

  private static boolean restricts(JsonNode spec) {
    return isClosed(spec) || spec.has("price");
  }

  private static boolean isClosed(JsonNode spec) {
    return !spec.path("access").asText("public").equals("public");
  }
}
