package network.mandala.tenant.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.github.victools.jsonschema.module.jackson.JacksonModule;
import com.github.victools.jsonschema.module.jackson.JacksonOption;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import network.mandala.http.Json;

/** JSON schemas of the catalog's requests and results, for OpenAPI and MCP. */
public final class Schemas {
  private final SchemaGenerator generator;

  public Schemas() {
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
            (type, _) -> opaque(type.getErasedType()).map(CustomDefinition::new).orElse(null));
    generator = new SchemaGenerator(config.build());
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

  private static Optional<ObjectNode> opaque(Class<?> type) {
    if (type == byte[].class) {
      return Optional.of(Json.object().put("type", "string").put("contentEncoding", "base64"));
    }
    return HasMetadata.class.isAssignableFrom(type) || type == JsonNode.class
        ? Optional.of(
            Json.object()
                .put("type", "object")
                .put("description", "As in the custom resource's definition."))
        : Optional.empty();
  }
}
