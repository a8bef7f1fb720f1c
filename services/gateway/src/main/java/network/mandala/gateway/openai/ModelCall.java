package network.mandala.gateway.openai;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import network.mandala.gateway.chat.Conversation;
import network.mandala.gateway.chat.RunnerBody;
import network.mandala.inference.TokenCounts;

/**
 * A request rebuilt from known fields, so that nothing else reaches a runner.
 *
 * @param body for the runner, without max_tokens
 * @param texts all model input
 * @param maxTokens null if unset
 * @param conversation null unless it is a chat
 */
record ModelCall(
    Endpoint endpoint,
    String model,
    ObjectNode body,
    List<String> texts,
    Integer maxTokens,
    boolean stream,
    boolean includeUsage,
    boolean base64,
    Conversation conversation) {

  /** Tokens that a chat template may add before the first message. */
  private static final int BEFORE = 64;

  /** Tokens that it may add to describe tools. */
  private static final int ABOUT_TOOLS = 512;

  static ModelCall of(Endpoint endpoint, Conversation conversation, boolean includeUsage) {
    var body = RunnerBody.of(conversation);
    return new ModelCall(
        endpoint,
        conversation.model(),
        body,
        RunnerBody.texts(body),
        conversation.maxTokens(),
        conversation.stream(),
        includeUsage,
        false,
        conversation);
  }

  /** Partial text is useful; a partial tool call or JSON document is not. */
  boolean wantsPlainText() {
    return conversation == null || (conversation.tools().isEmpty() && conversation.json() == null);
  }

  int promptBytes() {
    return textBytes().sum();
  }

  private IntStream textBytes() {
    return texts.stream().mapToInt(text -> text.getBytes(StandardCharsets.UTF_8).length);
  }

  long maxInputTokens() {
    return textBytes().mapToLong(TokenCounts::atMost).sum()
        + BEFORE
        + (body.has("tools") ? ABOUT_TOOLS : 0);
  }

  int estimatedInputTokens() {
    return texts.stream().mapToInt(TokenCounts::estimate).sum();
  }

  /** Keeps the prompt out of logs. */
  @Override
  public String toString() {
    return "ModelCall[" + endpoint + ", " + model + "]";
  }
}
