package network.mandala.tenant.service;

import java.util.List;
import network.mandala.tenant.api.Models;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.ChatMessage;
import network.mandala.tenant.api.view.ChatAnswer;
import network.mandala.tenant.api.view.ModelView;

/** Passes calls of models to the program that reaches the gateway. */
record ModelService(Scope scope) implements Models {
  private static final int MAX_MESSAGES = 200;
  private static final int MAX_ID = 200;

  @Override
  public List<ModelView> list() {
    return models().list();
  }

  @Override
  public ChatAnswer chat(String model, List<ChatMessage> messages, Integer maxTokens) {
    TenantError.require(!model.isBlank() && model.length() <= MAX_ID, "name a model of model.list");
    TenantError.require(
        !messages.isEmpty() && messages.size() <= MAX_MESSAGES,
        "a chat has 1 to %d messages".formatted(MAX_MESSAGES));
    TenantError.require(maxTokens == null || maxTokens > 0, "maxTokens must be at least 1");
    return models().chat(model, messages, maxTokens);
  }

  private Models models() {
    return scope
        .installation()
        .models(scope.project())
        .orElseThrow(
            () ->
                new TenantError(
                    ErrorCode.NOT_OFFERED, "models are called through the provider's bridge"));
  }
}
