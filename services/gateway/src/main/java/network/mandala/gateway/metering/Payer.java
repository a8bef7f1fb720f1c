package network.mandala.gateway.metering;

/** Who pays for a call. */
public sealed interface Payer {
  /** The call is free, or is settled outside the ledger. */
  record Nobody() implements Payer {}

  /**
   * A project's prepaid balance.
   *
   * @param holdId 0 if the call is free
   * @param apiKey the key's ID; 0 if none was used
   */
  record Project(String projectId, long holdId, long apiKey) implements Payer {}

  /** A client's own payment, identified by the hash of its signed receipt. */
  record Receipt(byte[] receiptId) implements Payer {}
}
