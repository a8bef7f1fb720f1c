package network.mandala.tenant.api.request;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import network.mandala.tenant.api.error.TenantError;

/** One turn of a conversation with a model. */
public record ChatMessage(
    @JsonPropertyDescription("system, user or assistant.") String role, String content) {
  public ChatMessage {
    TenantError.require(
        role != null && role.matches("system|user|assistant") && content != null,
        "a message needs its content, and the role system, user or assistant");
  }

  @Override
  public String toString() {
    return role + " message";
  }
}
