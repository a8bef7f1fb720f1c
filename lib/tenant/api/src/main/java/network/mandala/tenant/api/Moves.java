package network.mandala.tenant.api;

import java.util.List;
import network.mandala.tenant.api.archive.MoveRecord;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;

/** The origin's part of a move. The destination sees an import. */
public interface Moves {
  @Operation(
      name = "agent.move",
      role = TenantRole.OWNER,
      effect = Effect.WRITES,
      forAssistants = false,
      summary =
          "Replaces the record of an application's move, and stops or resumes its agents as the phase says.")
  void advance(
      String agent,
      @Omittable("It is refused if the agent has another record. Default: none.")
          MoveRecord expected,
      @Omittable("Default: the record is removed.") MoveRecord next);

  @Operation(
      name = "move.writers",
      role = TenantRole.OWNER,
      effect = Effect.READS,
      forAssistants = false,
      summary = "Names the agents and pods of an application that may still change its data.")
  List<String> writers(String agent);
}
