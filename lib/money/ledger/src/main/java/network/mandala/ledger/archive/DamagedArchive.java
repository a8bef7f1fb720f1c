package network.mandala.ledger.archive;

/** An archive or its checkpoint cannot be read. */
public final class DamagedArchive extends RuntimeException {
  DamagedArchive(String message, Exception cause) {
    super(message, cause);
  }
}
