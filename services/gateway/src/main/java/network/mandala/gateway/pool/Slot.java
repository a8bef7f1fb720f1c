package network.mandala.gateway.pool;

import java.util.function.Function;
import network.mandala.inference.client.ModelBackend;

/** The right to run one call. Closing releases it. */
public interface Slot extends AutoCloseable {

  /** Runs the work on a backend. It may run again on another one if the first is unavailable. */
  <T> T run(Function<ModelBackend, T> work);

  /** The model as of when the slot was taken. */
  ServedModel model();

  @Override
  void close();
}
