package network.mandala.tenant.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import network.mandala.plan.Deployed;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.Push;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.api.view.EstimateChange;
import network.mandala.tenant.api.view.GitWebhook;

/** The steps of a push. */
public interface Pushes {
  @Operation(
      name = "push.prepare",
      role = TenantRole.DEPLOYER,
      effect = Effect.READS,
      forAssistants = false,
      summary =
          "Checks that the project can take a push, and shows the options that earlier pushes gave.")
  ProgramChoice prepare(String agent);

  @Operation(
      name = "artifact.register",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      forAssistants = false,
      summary =
          "Returns the reference of an uploaded blob, or fails with 404 until it is uploaded.")
  String register(
      Blob blob, @Omittable("SBOM and provenance, by media type.") Map<String, byte[]> documents);

  @Operation(
      name = "push.apply",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      forAssistants = false,
      summary = "Creates or updates an agent.")
  AgentChange apply(String agent, Push push);

  @Operation(
      name = "push.validate",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      forAssistants = false,
      summary = "Checks an Agent's spec without storing it. Returns what could not be checked.")
  List<String> validate(String agent, JsonNode spec);

  @Operation(
      name = "push.inspect",
      role = TenantRole.DEPLOYER,
      effect = Effect.READS,
      forAssistants = false,
      summary = "Shows what the plan of a folder needs to know about the agent that runs it.")
  Deployed inspect(String agent);

  @Operation(
      name = "push.webhook",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      forAssistants = false,
      summary = "Shows the path and the secret for the webhook of an agent's repository.")
  GitWebhook webhook(String agent);

  @Operation(
      name = "push.rotate-webhook",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      forAssistants = false,
      whileBlocked = true,
      summary =
          "Replaces the webhook secret of all the project's agents, and deletes their previews. Shows the new secret with this agent's path.")
  GitWebhook rotateWebhook(String agent);

  @Operation(
      name = "push.estimate",
      role = TenantRole.DEPLOYER,
      effect = Effect.READS,
      forAssistants = false,
      summary = "Shows an agent's hourly range before and after push.apply. Changes nothing.")
  EstimateChange estimate(String agent, Push push);
}
