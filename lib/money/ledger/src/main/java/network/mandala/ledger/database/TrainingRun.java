package network.mandala.ledger.database;

/**
 * The run that makes an image's class cache. It has no ledger, and must still load the classes that
 * serve. So a process goes on without one, and does not wait long for connections.
 */
final class TrainingRun {
  private TrainingRun() {}

  static boolean isActive() {
    return Boolean.getBoolean("mandala.training");
  }
}
