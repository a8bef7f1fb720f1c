package network.mandala.activator;

import java.util.List;
import network.mandala.proxy.Endpoint;

/** Looks up the pods of agents. */
public interface Upstream {

  /** Pods that are ready and not terminating. */
  List<Endpoint> readyPods(ScaledToZeroAgent agent);

  /** Whether the operator may have just deleted the pods. */
  boolean mayBeFallingAsleep(ScaledToZeroAgent agent);
}
