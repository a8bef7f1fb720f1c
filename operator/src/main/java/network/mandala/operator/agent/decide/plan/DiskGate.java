package network.mandala.operator.agent.decide.plan;

import java.util.Optional;
import network.mandala.agent.volume.DataPart;
import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.capacity.DiskRoom;
import network.mandala.operator.reconcile.Problem;

/**
 * Holds back the builds and new volumes of an agent for which the provider has no room. Pure.
 *
 * <p>The disk is overcommitted, because most volumes stay far below their size. The plan holds new
 * work back, because a refused write would also keep the running release from scaling or waking.
 */
public final class DiskGate {
  private DiskGate() {}

  /** False if the part's volume does not exist and may not be created now. */
  public static boolean admits(Observed observed, DataPart part) {
    return shortage(observed).filter(it -> it.parts().contains(part)).isEmpty();
  }

  static Optional<Problem> ofVolumes(Observed observed) {
    return shortage(observed).map(it -> problem(it.message(observed.name())));
  }

  /** A build whose release could not get its volumes would be paid for in vain. */
  static Optional<Problem> ofBuild(Observed observed) {
    return observed
        .quota()
        .disk()
        .refusalOfBuild()
        .map(why -> problem(why + " The build starts by itself once there is room."))
        .or(() -> ofVolumes(observed));
  }

  private static Optional<DiskRoom.Shortage> shortage(Observed observed) {
    return observed
        .quota()
        .disk()
        .forNewVolumes(
            observed.spec(), part -> observed.volumes().find(part.claimOf(observed.name())));
  }

  private static Problem problem(String message) {
    return new Problem(AgentReason.INSUFFICIENT_DISK, message);
  }
}
