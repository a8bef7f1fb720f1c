package network.mandala.agent.spec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;

/**
 * Some fields of an Agent, without their values. No method changes its arguments.
 *
 * @param fieldsV1 as in {@code metadata.managedFields}; a missing node has not even its own field
 */
public record FieldSet(JsonNode fieldsV1) {
  public static final FieldSet NONE = new FieldSet(Json.PLAIN.missingNode());

  /** The set of a writer who states exactly this value. */
  public static FieldSet of(JsonNode value) {
    return new FieldSet(fieldsOf("", value));
  }

  private static ObjectNode fieldsOf(String key, JsonNode value) {
    var fields = Json.object();
    members(key, value).forEach((name, member) -> fields.set(name, fieldsOf(name, member)));
    if (value.isObject() && !value.isEmpty()) {
      // Without this, a later apply would empty an entry of a map, and not remove it.
      fields.putObject(".");
    }
    return fields;
  }

  /** Reads a set of the API server, which escapes the keys of list items in its own way. */
  public static FieldSet parse(JsonNode fieldsV1) {
    var fields = Json.object();
    fieldsV1.forEachEntry((key, below) -> fields.set(canonical(key), parse(below).fieldsV1));
    return new FieldSet(fields);
  }

  private static String canonical(String key) {
    try {
      return key.startsWith("k:") || key.startsWith("v:")
          ? key.substring(0, 2) + Json.PLAIN.readTree(key.substring(2))
          : key;
    } catch (JsonProcessingException _) {
      return key;
    }
  }

  /** The parts that can have owners of their own. The CRD declares all other lists atomic. */
  private static Map<String, JsonNode> members(String key, JsonNode value) {
    var members = new LinkedHashMap<String, JsonNode>();
    value.forEachEntry((name, member) -> members.put("f:" + name, member));
    if (value.isArray() && key.equals("f:domains")) {
      value.forEach(host -> members.put("v:" + host, host));
    } else if (value.isArray() && key.equals("f:files")) {
      value.forEach(file -> members.put("k:" + Json.object().set("path", file.get("path")), file));
    }
    return members;
  }

  /** Whether it has the field of a {@link SpecPath}, or something within that. */
  public boolean has(String path) {
    return at(path).exists();
  }

  /** What it has within the field of a {@link SpecPath}. */
  public FieldSet at(String path) {
    var fields = fieldsV1;
    for (var step : SpecPath.steps(path)) {
      fields = fields.path("f:" + step);
    }
    return new FieldSet(fields);
  }

  /** The paths of a spec that are decided on their own. See {@link SpecPath#SECTIONS}. */
  public Set<String> paths() {
    var paths = new TreeSet<String>();
    for (var name : names()) {
      if (SpecPath.SECTIONS.contains(name)) {
        at(name).names().forEach(entry -> paths.add(name + "." + entry));
      } else {
        paths.add(name);
      }
    }
    return paths;
  }

  private List<String> names() {
    return fieldsV1
        .propertyStream()
        .map(Map.Entry::getKey)
        .filter(key -> key.startsWith("f:"))
        .map(key -> key.substring(2))
        .toList();
  }

  /** The part of an object that it has. Lists are taken whole: a push writes only atomic ones. */
  public ObjectNode extract(JsonNode object) {
    var part = Json.object();
    object.forEachEntry(
        (name, value) -> {
          var below = member("f:" + name);
          if (below.exists()) {
            part.set(name, value.isObject() ? below.extract(value) : value);
          }
        });
    return part;
  }

  private boolean exists() {
    return !fieldsV1.isMissingNode();
  }

  private FieldSet member(String key) {
    return new FieldSet(fieldsV1.path(key));
  }

  public FieldSet plus(FieldSet other) {
    var all = copy();
    FieldManager.unite(all, other.fieldsV1);
    return new FieldSet(all);
  }

  /** Only these of its topmost fields. */
  public FieldSet only(List<String> names) {
    return new FieldSet(copy().retain(keys(names)));
  }

  /** Without these of its topmost fields. */
  public FieldSet without(List<String> names) {
    return new FieldSet(copy().remove(keys(names)));
  }

  /** Those of its innermost fields that the other set has too. */
  public FieldSet within(FieldSet other) {
    var common = Json.object();
    fieldsV1.forEachEntry(
        (key, below) -> {
          var shared = member(key).within(other.member(key)).fieldsV1;
          if (other.member(key).exists() && (below.isEmpty() || !shared.isEmpty())) {
            common.set(key, shared);
          }
        });
    return new FieldSet(common);
  }

  /** A new tree. */
  public ObjectNode copy() {
    return fieldsV1 instanceof ObjectNode fields ? fields.deepCopy() : Json.object();
  }

  private static List<String> keys(List<String> names) {
    return names.stream().map(name -> "f:" + name).toList();
  }

  /**
   * What server-side apply makes of an object if the owner of this set states it anew: its other
   * fields go, unless they belong to others too.
   */
  public ObjectNode apply(JsonNode stated, JsonNode live, FieldSet others) {
    return (ObjectNode) apply("", stated, live.isObject() ? live : Json.object(), others);
  }

  private JsonNode apply(String key, JsonNode stated, JsonNode live, FieldSet others) {
    var had = members(key, live);
    if (!live.isObject() && had.isEmpty()) {
      return (stated.isMissingNode() ? live : stated).deepCopy();
    }
    var missing = Json.PLAIN.missingNode();
    var next = members(key, stated);
    next.replaceAll(
        (name, value) ->
            member(name).apply(name, value, had.getOrDefault(name, missing), others.member(name)));
    had.forEach(
        (name, value) -> {
          if (!next.containsKey(name) && (!member(name).exists() || others.member(name).exists())) {
            next.put(name, member(name).apply(name, missing, value, others.member(name)));
          }
        });
    if (live.isArray()) {
      return Json.PLAIN.createArrayNode().addAll(next.values());
    }
    var result = Json.object();
    next.forEach((name, value) -> result.set(name.substring(2), value));
    return result;
  }
}
