package network.mandala.gateway.metering;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.mandala.ledger.apikey.ApiKey;

/** Reserves what pays for a call, then records its usage. Thread-safe. */
public interface Metering {
  /**
   * Reserves funds of the named project; empty if there is no such project.
   *
   * @throws InsufficientFunds if the balance is too low
   */
  Optional<Payer.Project> reserve(
      String project, byte[] callId, long maxMillisatoshis, Instant until);

  /**
   * The same for an API key.
   *
   * @throws BudgetSpent if the key's budget is too low
   */
  Payer.Project reserve(
      ApiKey apiKey, byte[] callId, long maxMillisatoshis, Instant now, Instant until);

  /** Claims a payment for this call. Returns false if it is spent or claimed by another. */
  boolean reserve(
      byte[] receiptId,
      byte[] paymentHash,
      byte[] callId,
      String keyId,
      long satoshis,
      Instant now,
      Duration holdDuration);

  /** Releases the funds of a call that delivered nothing. */
  void release(Payer payer, byte[] callId);

  /** Records and charges the call. */
  void settle(UsageRecord call);
}
