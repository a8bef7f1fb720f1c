package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A model's answer, and what the project paid for it. */
public record ChatAnswer(
    String text,
    @JsonPropertyDescription("stop, or length if the answer was cut.") String finishReason,
    long inputTokens,
    long outputTokens,
    long costMillisatoshis) {
  @Override
  public String toString() {
    return "an answer of " + outputTokens + " tokens";
  }
}
