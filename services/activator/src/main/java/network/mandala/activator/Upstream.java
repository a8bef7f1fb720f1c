package network.mandala.activator;

import java.util.List;
import network.mandala.proxy.Endpoint;

/** Looks up the pods of agents. */
public interface Upstream {

  /** Pods that are ready and not terminating. */
  List<Endpoint> readyPods(ScaledToZeroAgent agent);

  /** Pods that are not ready yet, of an agent for which taking a connection is enough. */
  List<Endpoint> startingPods(ScaledToZeroAgent agent);

  /** Whether the operator may have just deleted the pods. */
  boolean mayBeFallingAsleep(ScaledToZeroAgent agent);
}
