package network.mandala.gateway.chat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import network.mandala.http.Json;

/** Reads a request body field by field. Ignores other fields, and treats null as absent. */
public final class JsonReader {
  private static final int MAX_MESSAGES = 2048;
  private static final int MAX_NAME_LENGTH = 200;
  private static final int MAX_WORD_LENGTH = 40;

  private final JsonNode json;

  private JsonReader(JsonNode json) {
    this.json = json;
  }

  /**
   * @throws ApiError if the body is not a JSON object
   */
  public static JsonReader parse(String body) {
    try {
      var json = Json.PLAIN.readTree(body);
      if (json.isObject()) {
        return new JsonReader(json);
      }
    } catch (JsonProcessingException e) {
      // The parser's message would quote the prompt.
    }
    throw ApiError.noJson();
  }

  /** A missing node if the field is absent or null. */
  public JsonNode get(String name) {
    var value = json.path(name);
    return value.isNull() ? JsonNodeFactory.instance.missingNode() : value;
  }

  /** A non-empty array of bounded size. */
  public JsonNode messages() {
    var messages = get("messages");
    if (!messages.isArray() || messages.isEmpty() || messages.size() > MAX_MESSAGES) {
      throw ApiError.invalid(
          "messages", "must be an array of 1 to %d items".formatted(MAX_MESSAGES));
    }
    return messages;
  }

  /** A required string of the nested object at path {@code at}. */
  public static String required(JsonNode part, String name, String at) {
    var value = part.path(name);
    if (!value.isTextual() || value.asText().isEmpty()) {
      throw ApiError.invalid(at + "." + name, "must be a string");
    }
    return value.asText();
  }

  public String name(String name) {
    var value = get(name);
    if (!value.isTextual()
        || value.asText().isEmpty()
        || value.asText().length() > MAX_NAME_LENGTH) {
      throw ApiError.invalid(name, "must be a string of 1 to " + MAX_NAME_LENGTH + " characters");
    }
    return value.asText();
  }

  public boolean flag(String name) {
    var value = get(name);
    if (!value.isMissingNode() && !value.isBoolean()) {
      throw ApiError.invalid(name, "must be true or false");
    }
    return value.asBoolean();
  }

  /** Null if absent. */
  public Integer whole(String name, int min) {
    var value = get(name);
    if (value.isMissingNode()) {
      return null;
    }
    if (!value.canConvertToInt() || value.asDouble() != value.asInt() || value.asInt() < min) {
      throw ApiError.invalid(name, "must be an integer of at least " + min);
    }
    return value.asInt();
  }

  /** Copies a number if it is present. */
  public void number(String name, double min, double max, ObjectNode to) {
    var value = get(name);
    if (value.isMissingNode()) {
      return;
    }
    if (!value.isNumber() || !(value.asDouble() >= min && value.asDouble() <= max)) {
      throw ApiError.invalid(name, "must be a number from %s to %s".formatted(min, max));
    }
    to.put(name, value.asDouble());
  }

  /** Rejects these fields unless their value has no effect. */
  public void refuse(List<String> names) {
    for (var name : names) {
      var value = get(name);
      boolean nothing =
          value.isMissingNode()
              || (value.isBoolean() && !value.asBoolean())
              || (value.isNumber() && value.asDouble() == 0)
              || (value.isContainerNode() && value.isEmpty())
              || (value.isTextual() && value.asText().isEmpty());
      if (!nothing) {
        throw ApiError.unsupported(name);
      }
    }
  }

  /** Truncates client input for an error message. */
  public static String word(JsonNode text) {
    var word = text.asText();
    return word.length() > MAX_WORD_LENGTH ? word.substring(0, MAX_WORD_LENGTH) : word;
  }

  /** Rejects requests for more than one choice. */
  public void refuseSeveral(String name) {
    if (!get(name).isMissingNode() && get(name).asInt() != 1) {
      throw ApiError.invalid(name, "must be 1; multiple choices are not supported");
    }
  }
}
