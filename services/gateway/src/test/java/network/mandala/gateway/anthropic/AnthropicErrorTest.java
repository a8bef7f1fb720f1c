package network.mandala.gateway.anthropic;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.gateway.chat.ApiError;
import org.junit.jupiter.api.Test;

class AnthropicErrorTest {
  @Test
  void aBlockedProjectGetsAPermissionError() {
    assertThat(AnthropicError.json(ApiError.projectBlocked("shop")))
        .contains("\"type\":\"permission_error\"");
  }
}
