package network.mandala.prometheus;

import java.util.function.Consumer;

/** A source of samples. */
@FunctionalInterface
public interface Samples {

  /**
   * Passes each series of the response to the consumer.
   *
   * @throws PrometheusFault if the query fails; the series passed so far must be discarded
   */
  Answer ask(PromQuery query, Consumer<Series> consumer);
}
