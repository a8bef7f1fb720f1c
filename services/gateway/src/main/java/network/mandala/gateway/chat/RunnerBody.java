package network.mandala.gateway.chat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import network.mandala.http.Json;

/** Builds the OpenAI chat completion request that all runners accept. */
public final class RunnerBody {

  private RunnerBody() {}

  /** Leaves max_tokens to the caller. */
  public static ObjectNode of(Conversation conversation) {
    var body = Json.object().put("model", conversation.model());
    var messages = body.putArray("messages");
    withOneSystemMessage(conversation.messages())
        .forEach(message -> messages.add(message(message)));
    body.setAll(conversation.sampling());
    if (!conversation.tools().isEmpty()) {
      var tools = body.putArray("tools");
      mayBeCalled(conversation).forEach(tool -> tools.add(tool(tool)));
      body.put("tool_choice", conversation.toolChoice().mode().word());
      if (conversation.parallelToolCalls() != null) {
        body.put("parallel_tool_calls", conversation.parallelToolCalls());
      }
    }
    if (conversation.json() != null) {
      body.set("response_format", format(conversation.json()));
    }
    return body;
  }

  /** Many chat templates allow one, at the start. Later ones join the user's text. */
  private static List<Message> withOneSystemMessage(List<Message> given) {
    var runs = new ArrayList<List<Message>>();
    Message last = null;
    for (var message : given) {
      boolean leading =
          runs.size() == 1 && runs.getFirst().getFirst() instanceof Message.Instructions;
      boolean joins =
          message instanceof Message.Instructions
              ? last instanceof Message.Instructions || last instanceof Message.User
              : message instanceof Message.User && last instanceof Message.Instructions && !leading;
      if (!joins) {
        runs.add(new ArrayList<>());
      }
      runs.getLast().add(message);
      last = message;
    }
    return runs.stream()
        .map(
            run -> {
              var text = run.stream().map(Message::text).collect(Collectors.joining("\n\n"));
              return switch (run.getFirst()) {
                case Message.Instructions _ when run == runs.getFirst() ->
                    new Message.Instructions(text);
                case Message.Instructions _, Message.User _ -> new Message.User(text);
                default -> run.getFirst();
              };
            })
        .toList();
  }

  /** llama.cpp ignores a named tool choice, so only that tool is sent. */
  private static List<Tool> mayBeCalled(Conversation conversation) {
    var only = conversation.toolChoice().name();
    return conversation.tools().stream()
        .filter(tool -> only.isEmpty() || tool.name().equals(only))
        .toList();
  }

  /** All model input, including field names that a template may render. */
  public static List<String> texts(ObjectNode body) {
    var texts = new ArrayList<String>();
    for (var message : body.path("messages")) {
      texts.add(message.path("content").asText(""));
      message.path("tool_calls").forEach(call -> texts.add(call.toString()));
    }
    body.path("tools").forEach(tool -> texts.add(tool.toString()));
    for (var name : List.of("response_format", "chat_template_kwargs")) {
      if (body.has(name)) {
        texts.add(body.path(name).toString());
      }
    }
    return List.copyOf(texts);
  }

  private static ObjectNode message(Message message) {
    return switch (message) {
      case Message.Instructions(var text) -> message("system", text);
      case Message.User(var text) -> message("user", text);
      case Message.Assistant(var text, var calls) -> {
        var json = message("assistant", text);
        if (!calls.isEmpty()) {
          var list = json.putArray("tool_calls");
          calls.forEach(call -> list.add(call(call)));
        }
        yield json;
      }
      case Message.ToolResult(var callId, var text) ->
          message("tool", text).put("tool_call_id", callId);
    };
  }

  private static ObjectNode message(String role, String text) {
    return Json.object().put("role", role).put("content", text);
  }

  /** OpenAI's format, for both requests and responses. */
  public static ObjectNode call(ToolCall call) {
    var json = Json.object().put("id", call.id()).put("type", "function");
    json.putObject("function").put("name", call.name()).put("arguments", call.arguments());
    return json;
  }

  private static ObjectNode tool(Tool tool) {
    var json = Json.object().put("type", "function");
    var function = json.putObject("function").put("name", tool.name());
    if (!tool.description().isEmpty()) {
      function.put("description", tool.description());
    }
    if (tool.parameters().isObject()) {
      function.set("parameters", tool.parameters());
    } else {
      function.putObject("parameters").put("type", "object").putObject("properties");
    }
    if (tool.strict()) {
      function.put("strict", true);
    }
    return json;
  }

  private static ObjectNode format(JsonFormat answer) {
    if (!answer.schema().isObject()) {
      return Json.object().put("type", "json_object");
    }
    var json = Json.object().put("type", "json_schema");
    var schema = json.putObject("json_schema").put("name", answer.name());
    schema.set("schema", answer.schema());
    if (answer.strict()) {
      schema.put("strict", true);
    }
    return json;
  }
}
