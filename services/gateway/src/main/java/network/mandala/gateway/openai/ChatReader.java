package network.mandala.gateway.openai;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import network.mandala.gateway.chat.ApiError;
import network.mandala.gateway.chat.Conversation;
import network.mandala.gateway.chat.JsonFormat;
import network.mandala.gateway.chat.JsonReader;
import network.mandala.gateway.chat.Message;
import network.mandala.gateway.chat.Sampling;
import network.mandala.gateway.chat.Thinking;
import network.mandala.gateway.chat.Tool;
import network.mandala.gateway.chat.ToolCall;
import network.mandala.gateway.chat.ToolChoice;

/** Reads bodies of {@code /v1/chat/completions}. Pure. */
final class ChatReader {

  private ChatReader() {}

  /**
   * @throws ApiError for the first invalid field
   */
  static Conversation read(JsonReader members) {
    for (var modality : members.get("modalities")) {
      if (!modality.asText().equals("text")) {
        throw ApiError.unsupported("modalities", JsonReader.word(modality));
      }
    }
    if (!members.get("functions").isEmpty()) {
      throw ApiError.unsupportedBut("functions", "send them as tools");
    }
    var given = members.messages();
    var messages = new ArrayList<Message>();
    for (int i = 0; i < given.size(); i++) {
      messages.add(message(given.get(i), "messages[%d]".formatted(i)));
    }
    var max = members.whole("max_completion_tokens", 1);
    var parallel = members.get("parallel_tool_calls");
    var sampling = Sampling.read(members);
    Thinking.read(members, sampling);
    return new Conversation(
        members.name("model"),
        messages,
        tools(members.get("tools")),
        choice(members.get("tool_choice"), true),
        parallel.isMissingNode() ? null : (Boolean) members.flag("parallel_tool_calls"),
        json(members.get("response_format")),
        sampling,
        max == null ? members.whole("max_tokens", 1) : max,
        members.flag("stream"));
  }

  private static Message message(JsonNode message, String at) {
    var content = message.path("content");
    return switch (message.path("role").asText()) {
      case "system", "developer" -> new Message.Instructions(Content.read(content, at));
      case "user" -> new Message.User(Content.read(content, at));
      case "assistant" ->
          // Some clients omit the content of a message that only calls tools.
          new Message.Assistant(
              content.isMissingNode() || content.isNull() ? "" : Content.read(content, at),
              calls(message.path("tool_calls"), at + ".tool_calls"));
      case "tool" ->
          new Message.ToolResult(
              JsonReader.required(message, "tool_call_id", at), Content.read(content, at));
      default ->
          throw ApiError.invalid(
              at + ".role", "must be system, developer, user, assistant or tool");
    };
  }

  private static List<ToolCall> calls(JsonNode given, String at) {
    var calls = new ArrayList<ToolCall>();
    for (int i = 0; i < given.size(); i++) {
      var call = given.get(i);
      var function = call.path("function");
      var here = "%s[%d]".formatted(at, i);
      calls.add(
          new ToolCall(
              JsonReader.required(call, "id", here),
              JsonReader.required(function, "name", here + ".function"),
              function.path("arguments").asText("{}")));
    }
    return calls;
  }

  private static List<Tool> tools(JsonNode given) {
    var tools = new ArrayList<Tool>();
    for (int i = 0; i < given.size(); i++) {
      var at = "tools[%d]".formatted(i);
      requireFunction(given.get(i), at);
      tools.add(tool(given.get(i).path("function"), at + ".function"));
    }
    return tools;
  }

  /** Other tool types run on OpenAI's own servers. */
  static void requireFunction(JsonNode tool, String at) {
    if (!tool.path("type").asText().equals("function")) {
      throw ApiError.unsupportedBut(
          at + ".type",
          "there is no built-in tool '%s'; define your own with type function"
              .formatted(JsonReader.word(tool.path("type"))));
    }
  }

  static Tool tool(JsonNode function, String at) {
    return new Tool(
        JsonReader.required(function, "name", at),
        function.path("description").asText(""),
        function.path("parameters"),
        function.path("strict").asBoolean());
  }

  /**
   * @param nested whether the tool's name is inside a {@code function} object
   */
  static ToolChoice choice(JsonNode choice, boolean nested) {
    if (choice.isObject()) {
      if (!choice.path("type").asText().equals("function")) {
        throw ApiError.unsupported("tool_choice", JsonReader.word(choice.path("type")));
      }
      return ToolChoice.only(
          JsonReader.required(nested ? choice.path("function") : choice, "name", "tool_choice"));
    }
    return switch (choice.asText("auto")) {
      case "auto" -> ToolChoice.AUTO;
      case "none" -> ToolChoice.NONE;
      case "required" -> ToolChoice.REQUIRED;
      default ->
          throw ApiError.invalid("tool_choice", "must be auto, none, required or a function");
    };
  }

  private static JsonFormat json(JsonNode format) {
    return json(format, format.path("json_schema"), "response_format");
  }

  /** Null for plain text. {@code schema} holds the name, the schema and the strict flag. */
  static JsonFormat json(JsonNode format, JsonNode schema, String at) {
    return switch (format.path("type").asText("text")) {
      case "text" -> null;
      case "json_object" -> new JsonFormat("answer", schema.path("schema"), false);
      case "json_schema" -> {
        if (!schema.path("schema").isObject()) {
          throw ApiError.invalid(at, "has no schema");
        }
        yield new JsonFormat(
            schema.path("name").asText("answer"),
            schema.path("schema"),
            schema.path("strict").asBoolean());
      }
      default -> throw ApiError.unsupported(at, JsonReader.word(format.path("type")));
    };
  }
}
