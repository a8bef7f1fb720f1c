package network.mandala.gateway.openai;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.gateway.chat.ApiError;
import network.mandala.gateway.chat.Conversation;
import network.mandala.gateway.chat.JsonReader;
import network.mandala.gateway.chat.Message;
import network.mandala.gateway.chat.Thinking;
import network.mandala.gateway.chat.Tool;
import network.mandala.gateway.chat.ToolCall;
import network.mandala.http.Json;

/** Reads bodies of {@code /v1/responses}, without server-side conversation state. Pure. */
final class ResponsesReader {
  private static final int MAX_ITEMS = 4096;
  private static final String SEND_ALL =
      "responses are not stored, so send the whole conversation as input";

  /** These run at OpenAI. A model that is not offered them does without. */
  private static final Pattern HOSTED =
      Pattern.compile("web_search.*|file_search|code_interpreter|image_generation|tool_search");

  private ResponsesReader() {}

  /**
   * @throws ApiError for the first invalid field
   */
  static Conversation read(JsonReader members) {
    refuse(members, "previous_response_id", SEND_ALL);
    refuse(members, "conversation", SEND_ALL);
    refuse(members, "prompt", "send the text itself as instructions");
    refuse(members, "background", "wait for the response, or stream it");
    members.refuse(List.of("top_logprobs"));
    var messages = new ArrayList<Message>();
    var instructions = members.get("instructions");
    if (!instructions.isMissingNode()) {
      if (!instructions.isTextual()) {
        throw ApiError.invalid("instructions", "must be a string");
      }
      messages.add(new Message.Instructions(instructions.asText()));
    }
    input(members.get("input"), messages);
    var format = members.get("text").path("format");
    var parallel = members.get("parallel_tool_calls");
    var sampling = Json.object();
    members.number("temperature", 0, 2, sampling);
    members.number("top_p", 0, 1, sampling);
    Thinking.effort(members.get("reasoning").path("effort"), "reasoning.effort", sampling);
    return new Conversation(
        members.name("model"),
        messages,
        tools(members.get("tools")),
        ChatReader.choice(members.get("tool_choice"), false),
        parallel.isMissingNode() ? null : (Boolean) members.flag("parallel_tool_calls"),
        ChatReader.json(format, format, "text.format"),
        sampling,
        members.whole("max_output_tokens", 1),
        members.flag("stream"));
  }

  private static void refuse(JsonReader members, String name, String instead) {
    var value = members.get(name);
    if (!value.isMissingNode() && !(value.isBoolean() && !value.asBoolean())) {
      throw ApiError.unsupportedBut(name, instead);
    }
  }

  private static void input(JsonNode input, List<Message> messages) {
    if (input.isTextual()) {
      messages.add(new Message.User(input.asText()));
      return;
    }
    if (!input.isArray() || input.isEmpty() || input.size() > MAX_ITEMS) {
      throw ApiError.invalid(
          "input", "must be a string or an array of 1 to %d items".formatted(MAX_ITEMS));
    }
    for (int i = 0; i < input.size(); i++) {
      item(input.get(i), "input[%d]".formatted(i), messages);
    }
  }

  private static void item(JsonNode item, String at, List<Message> messages) {
    switch (item.path("type").asText("message")) {
      case "message" -> messages.add(message(item, at));
      case "function_call" ->
          call(
              new ToolCall(
                  JsonReader.required(item, "call_id", at),
                  Tool.flatName(
                      item.path("namespace").asText(""), JsonReader.required(item, "name", at)),
                  item.path("arguments").asText("{}")),
              messages);
      case "function_call_output" ->
          messages.add(
              new Message.ToolResult(
                  JsonReader.required(item, "call_id", at), output(item.path("output"), at)));
      case "reasoning" -> {
        // One model's reasoning is useless to another.
      }
      case "item_reference" ->
          throw ApiError.unsupportedBut(
              at,
              SEND_ALL + ". With the Vercel AI SDK, set providerOptions: {openai: {store: false}}");
      default -> throw ApiError.unsupported(at + ".type", JsonReader.word(item.path("type")));
    }
  }

  private static Message message(JsonNode item, String at) {
    var text = Content.read(item.path("content"), at);
    return switch (item.path("role").asText()) {
      case "system", "developer" -> new Message.Instructions(text);
      case "user" -> new Message.User(text);
      case "assistant" -> new Message.Assistant(text, List.of());
      default ->
          throw ApiError.invalid(at + ".role", "must be system, developer, user or assistant");
    };
  }

  /** Merges the text and tool calls of one turn into one message. */
  private static void call(ToolCall call, List<Message> messages) {
    var calls = new ArrayList<ToolCall>();
    var text = "";
    if (!messages.isEmpty() && messages.getLast() instanceof Message.Assistant before) {
      messages.removeLast();
      text = before.text();
      calls.addAll(before.calls());
    }
    calls.add(call);
    messages.add(new Message.Assistant(text, calls));
  }

  private static String output(JsonNode output, String at) {
    if (output.isTextual()) {
      return output.asText();
    }
    if (!output.isArray()) {
      throw ApiError.invalid(at + ".output", "must be a string or an array of parts");
    }
    return Content.read(output, at);
  }

  private static List<Tool> tools(JsonNode given) {
    var tools = new ArrayList<Tool>();
    for (int i = 0; i < given.size(); i++) {
      var at = "tools[%d]".formatted(i);
      var tool = given.path(i);
      var type = tool.path("type").asText();
      if (type.equals("namespace")) {
        tool.path("tools")
            .forEach(
                member -> tools.add(function(member, JsonReader.required(tool, "name", at), at)));
      } else if (!HOSTED.matcher(type).matches()) {
        tools.add(function(tool, "", at));
      }
    }
    if (tools.isEmpty() && !given.isEmpty()) {
      // A client that offers nothing else relies on it.
      ChatReader.requireFunction(given.path(0), "tools[0]");
    }
    return tools;
  }

  private static Tool function(JsonNode given, String namespace, String at) {
    ChatReader.requireFunction(given, at);
    var tool = ChatReader.tool(given, at);
    return new Tool(
        Tool.flatName(namespace, tool.name()),
        tool.description(),
        tool.parameters(),
        tool.strict(),
        namespace);
  }
}
