package network.mandala.wallet.chain;

/** What a broadcaster says about a transaction. */
public sealed interface BroadcastStatus {
  /** It is in a miner's mempool. */
  record Seen() implements BroadcastStatus {}

  /**
   * It is in a block, so the broadcaster says.
   *
   * @param path the proof, a BUMP; empty if there was none
   */
  record Mined(byte[] path) implements BroadcastStatus {}

  /**
   * The outcome is not known yet.
   *
   * @param status the broadcaster's word
   */
  record Pending(String status) implements BroadcastStatus {}

  /** It conflicts with another transaction; either may win. */
  record Contested() implements BroadcastStatus {}

  /**
   * A miner refuses it, and said so after it was handed on. Others may still mine it.
   *
   * @param why for display
   */
  record Rejected(String why) implements BroadcastStatus {}

  /**
   * The broadcaster did not relay it. Others who have it still may.
   *
   * @param why for display
   */
  record Refused(String why) implements BroadcastStatus {}

  /**
   * What came with it proves nothing, so no broadcaster was asked.
   *
   * @param why for display
   */
  record Unproven(String why) implements BroadcastStatus {}

  /** The broadcaster does not know it. */
  record NotKnown() implements BroadcastStatus {}
}
