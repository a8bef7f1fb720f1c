package network.mandala.tenant.service.data;

import network.mandala.agent.application.Applications;
import network.mandala.agent.application.MoveStop;
import network.mandala.crds.agent.Agent;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.text.ShellWords;

/** Refuses what would run an agent that a move has stopped. The operator would not start it. */
public final class MoveGuard {
  private MoveGuard() {}

  /** The agent may be null. */
  public static void requireNotMoved(Agent agent) {
    var stop = agent == null ? null : MoveStop.of(agent).orElse(null);
    if (stop != null) {
      var name = agent.getMetadata().getName();
      throw new TenantError(
          ErrorCode.CONFLICT,
          "agent %1$s is stopped here for its move to %2$s: use it there. 'mandala agent move %3$s --to %2$s' finishes the move, and with --undo it runs here again"
              .formatted(
                  name,
                  ShellWords.quote(stop.destination()),
                  Applications.mainOf(agent).orElse(name)));
    }
  }
}
