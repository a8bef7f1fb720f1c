package network.mandala.gateway.anthropic;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import network.mandala.gateway.charging.CallCharge;
import network.mandala.gateway.chat.ApiError;
import network.mandala.gateway.chat.Event;
import network.mandala.gateway.chat.OutputAccumulator;
import network.mandala.gateway.chat.OutputDelta;
import network.mandala.gateway.chat.OutputWriter;
import network.mandala.http.Json;

/** Writes responses of {@code /v1/messages} as text and tool-use blocks. */
public final class MessagesWriter implements OutputWriter {
  private static final String TEXT = "text";

  private final String id;
  private final String model;
  private final long inputTokens;

  /** The index of the current block; -1 before the first. */
  private int block = -1;

  /** The type of that block, or empty when none is open. */
  private String open = "";

  /**
   * @param inputTokens an estimate; the actual count is sent at the end
   */
  public MessagesWriter(String id, String model, long inputTokens) {
    this.id = id;
    this.model = model;
    this.inputTokens = inputTokens;
  }

  @Override
  public String whole(OutputAccumulator written, CallCharge settled) {
    var message = message();
    var content = message.putArray("content");
    if (!written.text().isEmpty()) {
      content.add(text(written.text()));
    }
    written
        .calls()
        .forEach(call -> content.add(toolUse(call.id(), call.name(), object(call.arguments()))));
    end(message, written);
    message.set("usage", usage(settled));
    return message.toString();
  }

  private ObjectNode message() {
    return object()
        .put("id", id)
        .put("type", "message")
        .put("role", "assistant")
        .put("model", model);
  }

  private static ObjectNode text(String text) {
    return object().put("type", TEXT).put(TEXT, text);
  }

  private static ObjectNode toolUse(String id, String name, JsonNode input) {
    var json = object().put("type", "tool_use").put("id", id).put("name", name);
    json.set("input", input);
    return json;
  }

  /** Truncated output may leave arguments that are not valid JSON. */
  private static JsonNode object(String arguments) {
    try {
      var json = Json.PLAIN.readTree(arguments);
      return json.isObject() ? json : object();
    } catch (JsonProcessingException e) {
      return object();
    }
  }

  private static void end(ObjectNode to, OutputAccumulator written) {
    var reason =
        switch (written.finishReason()) {
          case "length" -> "max_tokens";
          case "tool_calls" -> "tool_use";
          default -> written.stopSequence().isEmpty() ? "end_turn" : "stop_sequence";
        };
    to.put("stop_reason", reason);
    to.put(
        "stop_sequence", reason.equals("stop_sequence") ? written.stopSequence() : (String) null);
  }

  /** Includes the cost, an extension that other clients ignore. */
  private static ObjectNode usage(CallCharge settled) {
    return object()
        .put("input_tokens", settled.usage().inputTokens())
        .put("output_tokens", settled.usage().outputTokens())
        .put("cost_msat", settled.millisatoshis());
  }

  @Override
  public List<Event> begin() {
    var start = event("message_start");
    var message = message();
    message.putArray("content");
    message.putNull("stop_reason").putNull("stop_sequence");
    message.putObject("usage").put("input_tokens", inputTokens).put("output_tokens", 0);
    start.set("message", message);
    return List.of(sent(start));
  }

  @Override
  public List<Event> piece(OutputDelta piece) {
    var events = new ArrayList<Event>();
    switch (piece) {
      case OutputDelta.Text(var text) -> {
        if (!open.equals(TEXT)) {
          begin(text(""), events);
        }
        events.add(delta(object().put("type", "text_delta").put(TEXT, text)));
      }
      // Thinking blocks need Anthropic's signature, so only signal progress.
      case OutputDelta.Thought _ -> events.add(sent(event("ping")));
      case OutputDelta.CallBegins(var _, var callId, var name) ->
          begin(toolUse(callId, name, object()), events);
      case OutputDelta.Arguments(var _, var json) ->
          events.add(delta(object().put("type", "input_json_delta").put("partial_json", json)));
    }
    return events;
  }

  private void begin(ObjectNode content, List<Event> events) {
    stop(events);
    block++;
    open = content.path("type").asText();
    var start = event("content_block_start").put("index", block);
    start.set("content_block", content);
    events.add(sent(start));
  }

  private void stop(List<Event> events) {
    if (!open.isEmpty()) {
      events.add(sent(event("content_block_stop").put("index", block)));
      open = "";
    }
  }

  private Event delta(ObjectNode delta) {
    var event = event("content_block_delta").put("index", block);
    event.set("delta", delta);
    return sent(event);
  }

  @Override
  public List<Event> end(OutputAccumulator written, CallCharge settled) {
    var events = new ArrayList<Event>();
    stop(events);
    var last = event("message_delta");
    end(last.putObject("delta"), written);
    last.set("usage", usage(settled));
    events.add(sent(last));
    events.add(sent(event("message_stop")));
    return events;
  }

  @Override
  public Event failed(ApiError error) {
    return new Event("error", AnthropicError.json(error));
  }

  private static ObjectNode event(String type) {
    return object().put("type", type);
  }

  private static Event sent(ObjectNode event) {
    return new Event(event.path("type").asText(), event.toString());
  }

  private static ObjectNode object() {
    return Json.object();
  }
}
