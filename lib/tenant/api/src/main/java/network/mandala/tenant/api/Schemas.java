package network.mandala.tenant.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.github.victools.jsonschema.module.jackson.JacksonModule;
import com.github.victools.jsonschema.module.jackson.JacksonOption;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.http.Json;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.AgentChange;

/** JSON schemas of the catalog's requests and results, for OpenAPI and MCP. */
public final class Schemas {
  private static final String VIEWS = AgentChange.class.getPackageName();

  private final SchemaGenerator generator = new SchemaGenerator(config().build());
  private final Map<String, Class<?>> resources = new TreeMap<>();

  private SchemaGeneratorConfigBuilder config() {
    var config =
        new SchemaGeneratorConfigBuilder(SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
            .with(
                new JacksonModule(
                    JacksonOption.FLATTENED_ENUMS_FROM_JSONVALUE,
                    JacksonOption.FLATTENED_ENUMS_FROM_JSONPROPERTY))
            .with(Option.INLINE_ALL_SCHEMAS, Option.MAP_VALUES_AS_ADDITIONAL_PROPERTIES)
            .without(Option.SCHEMA_VERSION_INDICATOR);
    config
        .forTypesInGeneral()
        .withCustomDefinitionProvider(
            (type, _) ->
                special(type.getErasedType())
                    .map(schema -> new CustomDefinition(schema, true))
                    .orElse(null));
    config
        .forFields()
        .withRequiredCheck(Schemas::isAlwaysSent)
        .withNullableCheck(field -> sendsNull(field) ? true : null);
    return config;
  }

  private static boolean isAlwaysSent(FieldScope field) {
    var type = field.getType().getErasedType();
    return field.getDeclaringType().getErasedType().getPackageName().equals(VIEWS)
        && (type.isPrimitive() || type == List.class || sendsNull(field));
  }

  private static boolean sendsNull(FieldScope field) {
    var include = field.getDeclaringType().getErasedType().getAnnotation(JsonInclude.class);
    return include != null
        && include.value() == JsonInclude.Include.ALWAYS
        && !field.getType().isPrimitive();
  }

  public ObjectNode request(Endpoint endpoint) {
    var schema = Json.object().put("type", "object").put("additionalProperties", false);
    var members = schema.putObject("properties");
    for (var parameter : endpoint.method().getParameters()) {
      var member = generator.generateSchema(parameter.getParameterizedType());
      var omittable = parameter.getAnnotation(Omittable.class);
      if (omittable == null) {
        schema.withArrayProperty("required").add(parameter.getName());
      } else {
        member.put("description", omittable.value());
      }
      members.set(parameter.getName(), member);
    }
    return schema;
  }

  public ObjectNode result(Endpoint endpoint) {
    var schema = Json.object().put("type", "object");
    if (endpoint.method().getReturnType() != void.class) {
      schema
          .putObject("properties")
          .set("result", generator.generateSchema(endpoint.method().getGenericReturnType()));
    }
    return schema;
  }

  /** The schema of a value, with all its parts inline. */
  public ObjectNode of(Type type) {
    return generator.generateSchema(type);
  }

  /** The custom resources that the results so far refer to, for OpenAPI's components. */
  public ObjectNode resources() {
    var schemas = Json.object();
    resources.forEach((name, type) -> schemas.set(name, resource(type)));
    return schemas;
  }

  private ObjectNode resource(Class<?> type) {
    var parts = ((ParameterizedType) type.getGenericSuperclass()).getActualTypeArguments();
    var schema = Json.object().put("type", "object");
    schema.putArray("required").add("metadata").add("spec");
    var members = schema.putObject("properties");
    var metadata = generator.generateSchema(Metadata.class);
    metadata.putArray("required").add("name");
    members.set("metadata", metadata);
    members.set("spec", generator.generateSchema(parts[0]));
    members.set("status", generator.generateSchema(parts[1]));
    return schema;
  }

  /** What clients read of a resource's metadata. */
  private record Metadata(
      String name,
      long generation,
      String creationTimestamp,
      String deletionTimestamp,
      Map<String, String> labels,
      Map<String, String> annotations) {}

  private Optional<ObjectNode> special(Class<?> type) {
    if (type == byte[].class) {
      return Optional.of(Json.object().put("type", "string").put("contentEncoding", "base64"));
    }
    if (HasMetadata.class.isAssignableFrom(type)) {
      var name = type.getSimpleName() + "Resource";
      resources.put(name, type);
      return Optional.of(Json.object().put("$ref", "#/components/schemas/" + name));
    }
    return type == JsonNode.class
        ? Optional.of(
            Json.object()
                .put("type", "object")
                .put("description", "As in the custom resource's definition."))
        : Optional.empty();
  }
}
