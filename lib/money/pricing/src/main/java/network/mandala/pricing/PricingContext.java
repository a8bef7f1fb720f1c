package network.mandala.pricing;

/**
 * Inputs to an agent's cost that are not in its spec.
 *
 * @param sleepOffered whether the installation allows scaling to zero
 * @param confidential each pod of the agent is a confidential VM (TEE)
 */
public record PricingContext(boolean sleepOffered, boolean confidential) {

  /** Scaling to zero is allowed, and pods are not confidential. */
  public static PricingContext usual() {
    return new PricingContext(true, false);
  }
}
