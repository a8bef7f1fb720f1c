package network.mandala.bridge.v2;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.fabric8.generator.annotation.Pattern;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.project.Block;
import network.mandala.crds.project.Network;
import network.mandala.http.Json;
import network.mandala.ledger.deposit.PaymentFinding;
import network.mandala.tenant.api.Schemas;
import network.mandala.tenant.api.schema.OneOf;

/** Describes the records of routes as named schemas. {@link Schemas} describes their values. */
final class RecordSchemas {
  private final Schemas values;
  private final Map<String, Type> types = new HashMap<>();
  private final Map<String, ObjectNode> named = new TreeMap<>();

  RecordSchemas(Schemas values) {
    this.values = values;
  }

  /** The schemas of the records that were referred to so far. */
  Map<String, ObjectNode> named() {
    return named;
  }

  /**
   * Refers to the record of a request's body, which allows no other members and no empty string.
   */
  ObjectNode request(Class<?> record) {
    var reference = of(record);
    var schema = named.get(name(record));
    // A Block is also part of a reply, which may gain members.
    if (record != Block.class) {
      schema.put("additionalProperties", false);
    }
    Member.allOf(record).stream()
        .filter(member -> member.type() == String.class)
        .forEach(member -> schema.withObject("/properties/" + member.name()).put("minLength", 1));
    return reference;
  }

  ObjectNode of(Type type) {
    var raw = TypeFactory.rawClass(type);
    if (Collection.class.isAssignableFrom(raw)) {
      return Json.object().put("type", "array").set("items", of(RouteMethod.argumentOf(type)));
    }
    if (raw == Map.class) {
      return Json.object()
          .put("type", "object")
          .set("additionalProperties", of(RouteMethod.argumentOf(type)));
    }
    if (!raw.isRecord() && raw != DeploymentProgress.State.class) {
      return values.of(raw);
    }
    var name = name(type);
    var known = types.putIfAbsent(name, type);
    if (known == null) {
      named.put(name, raw.isRecord() ? record(type) : values.of(raw));
    } else if (!known.equals(type)) {
      throw new IllegalStateException(known + " and " + type + " have one name: rename a record");
    }
    return Json.object().put("$ref", "#/components/schemas/" + name);
  }

  private static String name(Type type) {
    var name = TypeFactory.rawClass(type).getSimpleName().replaceFirst("View$", "");
    var whole = type instanceof Class ? name : name(RouteMethod.argumentOf(type)) + name;
    // Clients' generated types use the released names.
    return switch (whole) {
      case "Amounts" -> "NodeResources";
      case "Backup" -> "BackupState";
      case "CodePage" -> "Codes";
      case "Credited", "Pending" -> whole + "Deposit";
      case "DomainChoice" -> "DomainTarget";
      case "Model" -> "OfferedModel";
      case "Overview", "ProjectDetails" -> "Provider" + whole;
      case "ProjectSummary" -> "ProviderProject";
      case "RoleChoice" -> "Role";
      case "State" -> "UploadState";
      case "Variable" -> "TemplateVariable";
      default -> whole;
    };
  }

  private ObjectNode record(Type type) {
    var schema = Json.object().put("type", "object");
    var properties = schema.putObject("properties");
    for (var member : Member.allOf(TypeFactory.rawClass(type))) {
      var property = of(member);
      if (!member.description().isEmpty()) {
        property.put("description", member.description());
      }
      if (member.isRequired()) {
        schema.withArrayProperty("required").add(member.name());
      }
      properties.set(member.name(), property);
    }
    // The ledger's module cannot use OneOf.
    if (type == PaymentFinding.class) {
      properties.set("network", of(Network.class));
    }
    if (type instanceof ParameterizedType page) {
      properties.withObjectProperty("items").set("items", of(RouteMethod.argumentOf(page)));
    }
    return schema;
  }

  /** The type and the limits of a member. */
  ObjectNode of(Member member) {
    var schema = of(member.field().getGenericType());
    member.find(OneOf.class).ifPresent(_ -> schema.putPOJO("enum", member.words()));
    if (member.isTime()) {
      schema.put("format", "date-time");
    }
    member.find(Fields.Base64Url.class).ifPresent(_ -> schema.put("contentEncoding", "base64url"));
    member.min().ifPresent(min -> schema.put("minimum", min));
    member.max().ifPresent(max -> schema.put("maximum", max));
    member
        .maxSize()
        .ifPresent(max -> schema.put(schema.has("items") ? "maxItems" : "maxLength", max));
    member.find(Pattern.class).ifPresent(pattern -> schema.put("pattern", pattern.value()));
    member
        .defaultValue()
        .ifPresent(
            text ->
                schema.putPOJO(
                    "default",
                    member.type().isEnum() ? text : Json.PLAIN.convertValue(text, member.type())));
    return schema;
  }
}
