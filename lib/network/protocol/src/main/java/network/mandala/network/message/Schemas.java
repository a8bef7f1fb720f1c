package network.mandala.network.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import network.mandala.http.Json;

/** Checks messages against their draft-07 schemas, which are loaded at first use. */
final class Schemas {
  private static final Map<MessageType, Schema> SCHEMAS = load();

  private Schemas() {}

  private static Map<MessageType, Schema> load() {
    var registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    var schemas = new EnumMap<MessageType, Schema>(MessageType.class);
    for (var type : MessageType.values()) {
      try (var in = Schemas.class.getResourceAsStream(type.schemaFile())) {
        var schema = registry.getSchema(Json.PLAIN.readTree(in));
        schema.initializeValidators();
        schemas.put(type, schema);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return Collections.unmodifiableMap(schemas);
  }

  static void check(MessageType type, JsonNode body) throws InvalidMessage {
    var errors =
        SCHEMAS
            .get(type)
            .validate(body, context -> context.executionConfig(config -> config.failFast(true)));
    if (!errors.isEmpty()) {
      var error = errors.getFirst();
      throw new InvalidMessage(
          InvalidMessage.Reason.MALFORMED,
          "%s%s: %s".formatted(type.word(), error.getInstanceLocation(), error.getMessage()));
    }
  }
}
