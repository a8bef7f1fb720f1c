package network.mandala.registry;

/** Tells of a long transfer, once per tenth of it. */
public final class ProgressLogger implements Progress {
  private static final long WORTH_TELLING_BYTES = 8L * 1024 * 1024;

  /** Told how far it is. */
  @FunctionalInterface
  public interface Listener {
    void reached(long percent, long totalBytes);
  }

  private final Listener listener;
  private long toldTenths;

  public ProgressLogger(Listener listener) {
    this.listener = listener;
  }

  @Override
  public synchronized void moved(long done, long total) {
    long tenths = total == 0 ? 10 : done * 10 / total;
    if (total >= WORTH_TELLING_BYTES && tenths > toldTenths) {
      toldTenths = tenths;
      listener.reached(tenths * 10, total);
    }
  }
}
