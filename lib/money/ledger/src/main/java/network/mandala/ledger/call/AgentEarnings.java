package network.mandala.ledger.call;

/**
 * The paid calls of an agent in a period.
 *
 * @param paidSatoshis by its callers
 * @param shareSatoshis the provider's part of that
 */
public record AgentEarnings(
    String projectId, String agent, long calls, long paidSatoshis, long shareSatoshis) {
  /** What its project was credited. */
  public long earnedSatoshis() {
    return paidSatoshis - shareSatoshis;
  }
}
