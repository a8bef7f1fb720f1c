package network.mandala.agent.application;

import network.mandala.crds.price.Estimate;

/** Words an estimate as a range, never as a cost. */
public final class EstimateText {
  private EstimateText() {}

  /** An older operator reports only what the pods reserve. */
  public static String of(Estimate estimate) {
    return estimate.satoshisPerHourIdle() == null
        ? "%d to %d satoshis an hour"
            .formatted(estimate.satoshisPerHourMin(), estimate.satoshisPerHourMax())
        : "%d (idle) to %d (busy) satoshis an hour"
            .formatted(estimate.satoshisPerHourIdle(), estimate.satoshisPerHourBusy());
  }
}
