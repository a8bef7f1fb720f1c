package network.mandala.operator.agent.decide.observed;

import java.util.List;

/**
 * What is read only for an agent behind the access proxy.
 *
 * @param activatorPods addresses of the activator's pods that take calls within projects
 * @param month null unless the ledger was read in this reconciliation
 */
public record ObservedAccess(List<String> activatorPods, Month month) {
  public static final ObservedAccess NONE = new ObservedAccess(List.of(), null);

  /** The ledger's figures of the agent for the current month. */
  public record Month(long calls, long earnedSatoshis, long spentSatoshis, long hostingSatoshis) {}
}
