package network.mandala.tenant.api;

import java.util.List;
import network.mandala.tenant.api.request.ChatMessage;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.ChatAnswer;
import network.mandala.tenant.api.view.ModelView;

/** The models that a project can call. */
public interface Models {
  @Operation(
      name = "model.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      needsBridge = true,
      summary = "Lists the project's own models and the shared ones, with their prices.")
  List<ModelView> list();

  @Operation(
      name = "model.chat",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      needsProviderRights = true,
      needsBridge = true,
      forAssistants = false,
      summary = "Asks a model, and charges the project. Each call is charged, also a repeated one.")
  ChatAnswer chat(
      String model,
      List<ChatMessage> messages,
      @Omittable("The longest answer. Default: the model's limit.") Integer maxTokens);
}
