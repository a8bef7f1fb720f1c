package network.mandala.gateway.chat;

/** An increment of a streamed response. */
public sealed interface OutputDelta {
  /** The text that is charged if the client disconnects. */
  String written();

  record Text(String written) implements OutputDelta {}

  /** Reasoning that precedes the response. */
  record Thought(String written) implements OutputDelta {}

  /** The start of a tool call; {@code index} counts from 0. */
  record CallBegins(int index, String id, String name) implements OutputDelta {
    @Override
    public String written() {
      return name;
    }
  }

  /** More arguments of the latest tool call. */
  record Arguments(int index, String written) implements OutputDelta {}
}
