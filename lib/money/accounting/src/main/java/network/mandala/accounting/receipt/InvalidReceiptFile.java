package network.mandala.accounting.receipt;

/** A file of receipts is malformed. */
public final class InvalidReceiptFile extends RuntimeException {
  InvalidReceiptFile(long line, String why) {
    super("line " + line + " is not a receipt: " + why);
  }
}
