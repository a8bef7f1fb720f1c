package network.mandala.operator.agent.decide.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.agent.spec.PlannedFields;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.http.Json;

/**
 * Applies to a repository's plan what a person, or a preview's parent, said about access. Pure.
 *
 * @param given the main agent's spec without the fields that its repository planned
 */
public record PlannedAccess(JsonNode given, boolean isPreview) {
  private static final List<String> FIELDS = List.of("access", "openPaths", "price");

  public static PlannedAccess of(Agent parent) {
    return new PlannedAccess(
        PlannedFields.OF_REPOSITORY.rest(Json.PLAIN.valueToTree(parent)), Preview.is(parent));
  }

  public void restrictMain(ObjectNode plan) {
    if (isGuardedPreview()) {
      plan.remove(FIELDS);
    }
    if (namesAccess(given)) {
      plan.remove("visibility");
    }
    if (accessOf(given) == Access.PRIVATE) {
      plan.remove("access");
    }
  }

  /** Says so if the main agent stays open although its plan is private. */
  public Optional<String> noteOnMain(String name, JsonNode plan) {
    return given.has("access")
            && !isClosed(given)
            && plan.path("visibility").asText().equals("Private")
        ? Optional.of(
            "%1$s stays open to everyone, as its access was set to public, although the source asks for no public URL. To close it, run 'mandala agent access %1$s --access private'"
                .formatted(name))
        : Optional.empty();
  }

  /**
   * Another service with a URL is closed like the main agent, unless it has its own access. One
   * that cannot be private is for members.
   */
  public void restrictService(ObjectNode plan) {
    if (isGuardedPreview()) {
      plan.remove(isClosed(plan) || !isClosed(given) ? List.of("openPaths") : FIELDS);
    }
    boolean hasUrl =
        accessOf(plan) != Access.PRIVATE
            && !plan.has("schedule")
            && !(plan.has("ports") && plan.get("ports").isEmpty());
    if (hasUrl && isClosed(given) && !plan.has("access") && !plan.has("price")) {
      plan.set("access", Json.PLAIN.valueToTree(needsUrl(plan) ? Access.MEMBERS : accessOf(given)));
    }
  }

  /**
   * Another service as the next fetch would close it; empty if that would not. No fetch runs while
   * the project or the agent is stopped, and one may fail.
   */
  public Optional<ObjectNode> closeService(ObjectNode service) {
    var plan = PlannedFields.OF_PARENT.planned(service);
    restrictService(plan);
    return Optional.of(plan)
        .filter(_ -> !isClosed(service.path("spec")) && isClosed(plan))
        .map(_ -> apply(service, plan))
        .filter(closed -> isClosed(closed.path("spec")));
  }

  /**
   * An agent that has had no URL, and of whose access nobody has said anything, begins as closed as
   * its repository's plan asks.
   */
  public static void closeNew(JsonNode agent, String firstAccess, ObjectNode plan) {
    var spec = agent.path("spec");
    if (!firstAccess.matches("members|private")
        || spec.has("access")
        || spec.has("price")
        || isClosed(plan)) {
      return;
    }
    boolean hasHadUrl =
        !agent.at("/status/releases").isEmpty()
            && !(spec.has("ports") && spec.get("ports").isEmpty());
    if (isClosed(spec)) {
      plan.put("access", "private");
    } else if (!hasHadUrl && !spec.has("visibility")) {
      plan.put("access", needsUrl(spec) ? "members" : firstAccess);
    }
  }

  /**
   * Adds the agent's access and its price to a plan that leaves either out, so that no omission
   * opens it. As in a push, a price ends with public access, and one that is named is refused.
   *
   * @param fields that the plan will be applied as
   */
  public static void keep(PlannedFields fields, JsonNode agent, ObjectNode plan) {
    boolean namesPrice =
        plan.path("price").findValues("satoshis").stream().anyMatch(price -> price.asLong() > 0);
    for (var field : List.of("access", "price")) {
      agent.path("spec").optional(field).ifPresent(value -> plan.putIfAbsent(field, value));
    }
    var ofPerson = fields.rest(agent);
    if (!namesPrice && isClosed(namesAccess(ofPerson) ? ofPerson : plan)) {
      plan.remove("price");
    }
  }

  /** A child with its parent's plan, whose egress is the parent's own. */
  public static ObjectNode inherit(ObjectNode child, ObjectNode ofParent) {
    var limited = child.deepCopy();
    var plan = ofParent.deepCopy();
    var egress = InheritedEgress.of(child, InheritedEgress.in(ofParent));
    InheritedEgress.record(limited, InheritedEgress.in(ofParent));
    if (egress != null) {
      plan.set("egress", Json.PLAIN.valueToTree(egress));
    }
    if (ofParent.has("egress")) {
      // Otherwise what a person has written would win over the plan.
      limited.withObjectProperty("spec").remove("egress");
    }
    return apply(limited, plan);
  }

  /**
   * A child with a plan. Once that restricts access, a preview loses what its pull request had set
   * while the parent was open, and whatever would contradict the plan.
   */
  public static ObjectNode apply(ObjectNode child, ObjectNode plan) {
    var overruled = new ArrayList<String>();
    if (restricts(plan)) {
      overruled.addAll(FIELDS);
    }
    if (isClosed(plan)) {
      overruled.add("visibility");
    }
    if (accessOf(plan) == Access.PRIVATE) {
      overruled.addAll(List.of("frontend", "domains"));
    }
    var rest = PlannedFields.OF_REPOSITORY.without(child, overruled).deepCopy();
    var inherited = PlannedFields.OF_PARENT.apply(rest.deepCopy(), plan);

    // The API server would refuse it as private, and it would then stay as open as it is.

    boolean hasUrl =
        !child.path("spec").isEmpty() && accessOf(child.path("spec")) != Access.PRIVATE;
    return needsUrl(inherited.path("spec"))
            && hasUrl
            && plan.has("access")
            && accessOf(plan) == Access.PRIVATE
        ? PlannedFields.OF_PARENT.apply(
            rest, plan.deepCopy().set("access", Json.PLAIN.valueToTree(Access.MEMBERS)))
        : inherited;
  }

  /** The files of a pull request open nothing that its parent has closed. */
  private boolean isGuardedPreview() {
    return isPreview && restricts(given);
  }

  private static boolean needsUrl(JsonNode spec) {
    return spec.has("frontend") || !spec.path("domains").isEmpty();
  }

  private static boolean restricts(JsonNode spec) {
    return isClosed(spec) || spec.has("price");
  }

  private static boolean isClosed(JsonNode spec) {
    return accessOf(spec) != Access.PUBLIC;
  }

  /** The visibility Public says nothing about members, so it leaves the access to others. */
  private static boolean namesAccess(JsonNode spec) {
    return spec.has("access") || isClosed(spec);
  }

  /** {@link AgentSpec#effectiveAccess} of a spec, or of some of its fields. */
  static Access accessOf(JsonNode spec) {
    var fields = Json.object();
    for (var field : List.of("access", "visibility")) {
      spec.optional(field).ifPresent(value -> fields.set(field, value));
    }
    return Json.PLAIN.convertValue(fields, AgentSpec.class).effectiveAccess();
  }
}
