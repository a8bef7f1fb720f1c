package network.mandala.network.directory;

import java.time.Instant;

/**
 * The work of a provider that payers have acknowledged, as far as this peer has heard of it. Keys
 * are free, so a provider can be its own payers.
 *
 * @param payers distinct keys, other than the provider's
 * @param since the earliest of those acknowledgments, by the payer's clock; null without any
 */
public record Reputation(int payers, Instant since) {
  public static final Reputation NONE = new Reputation(0, null);
}
