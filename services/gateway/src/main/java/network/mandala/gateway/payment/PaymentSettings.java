package network.mandala.gateway.payment;

import java.net.URI;
import java.time.Duration;

/**
 * Requirements for payment receipts.
 *
 * @param required whether callers without a project need one
 * @param life how long after the payment it is accepted
 * @param verifyUrl confirms payments; may be empty
 * @param acceptUnverified whether a receipt pays without it
 * @param maxFeeBasisPoints the router's fee limit, relative to the provider's share
 */
public record PaymentSettings(
    boolean required,
    Duration life,
    URI verifyUrl,
    boolean acceptUnverified,
    Duration verifyTimeout,
    int verifyAttempts,
    long maxFeeSats,
    int maxFeeBasisPoints,
    LightningSettings lightning) {
  /** A preimage proves nothing by itself: the caller chooses its hash too. */
  public boolean acceptsReceipts() {
    return isVerified() || acceptUnverified;
  }

  boolean isVerified() {
    return hasVerifyUrl() || lightning.hasLnd();
  }

  boolean hasVerifyUrl() {
    return !verifyUrl.toString().isEmpty();
  }
}
