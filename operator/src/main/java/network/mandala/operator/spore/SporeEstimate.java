package network.mandala.operator.spore;

import network.mandala.crds.price.Estimate;
import network.mandala.pricing.PodShape;
import network.mandala.pricing.Quote;

/** A spore's minimum and maximum cost at current prices. */
final class SporeEstimate {

  private SporeEstimate() {}

  /** Null while no prices are known. */
  static Estimate of(Observed observed, Release release) {
    if (observed.prices() == null) {
      return null;
    }
    var instances = Instances.of(observed.spec());
    return Quote.ofPods(
            observed.name(),
            new PodShape(release.cpuMilli() + "m", release.memoryMb() + "Mi"),
            instances.min(),
            instances.max(),
            observed.prices())
        .estimate();
  }
}
