package network.mandala.runtime;

/** Everything that runs in one process, wired. */
public interface Running extends AutoCloseable {

  /** Starts the work; may block on dependencies. */
  void start();

  /** Shuts down gracefully, even while {@link #start} is waiting. */
  @Override
  void close();
}
