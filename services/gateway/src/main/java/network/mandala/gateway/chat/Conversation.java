package network.mandala.gateway.chat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * A chat request, independent of the client's format. Unset values are null.
 *
 * @param sampling parameters under the names that runners use
 */
public record Conversation(
    String model,
    List<Message> messages,
    List<Tool> tools,
    ToolChoice toolChoice,
    Boolean parallelToolCalls,
    JsonFormat json,
    ObjectNode sampling,
    Integer maxTokens,
    boolean stream) {
  /**
   * @throws ApiError if the tool choice does not match the tools
   */
  public Conversation {
    messages = List.copyOf(messages);
    tools = List.copyOf(tools);
    var only = toolChoice.name();
    if (!only.isEmpty() && tools.stream().noneMatch(tool -> tool.name().equals(only))) {
      throw ApiError.invalid("tool_choice", "names a tool that is not in tools");
    }
    if (toolChoice.equals(ToolChoice.REQUIRED) && tools.isEmpty()) {
      throw ApiError.invalid("tool_choice", "requires a tool call, but tools is empty");
    }
  }

  /** Whether parallel tool calls are disabled. */
  public boolean wantsOneCall() {
    return Boolean.FALSE.equals(parallelToolCalls);
  }

  /** Whether the history contains tool calls. */
  public boolean usedTools() {
    return messages.stream()
        .anyMatch(
            message ->
                message instanceof Message.ToolResult
                    || (message instanceof Message.Assistant reported
                        && !reported.calls().isEmpty()));
  }

  /** Keeps the prompt out of logs. */
  @Override
  public String toString() {
    return "Conversation[" + model + "]";
  }
}
