package network.mandala.gateway.chat;

import java.util.List;

/** One message of a conversation. Its text may be empty. */
public sealed interface Message {
  String text();

  /** The system prompt. */
  record Instructions(String text) implements Message {}

  record User(String text) implements Message {}

  /** An earlier response, with its tool calls. */
  record Assistant(String text, List<ToolCall> calls) implements Message {}

  record ToolResult(String callId, String text) implements Message {}
}
