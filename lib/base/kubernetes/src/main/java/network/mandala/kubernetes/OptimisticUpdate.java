package network.mandala.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Repeats a read-modify-write that lost against another writer, like client-go's RetryOnConflict.
 */
public final class OptimisticUpdate {
  private static final int MAX_ATTEMPTS = 5;

  private OptimisticUpdate() {}

  /**
   * @param attempt reads the object and writes it with the resourceVersion it read. It runs again
   *     if it returns empty or the API server answers 409.
   * @return empty if every attempt lost
   */
  public static <T> Optional<T> retry(Supplier<Optional<T>> attempt) {
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      try {
        var result = attempt.get();
        if (result.isPresent()) {
          return result;
        }
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
          throw e;
        }
      }
    }
    return Optional.empty();
  }

  /** The same for an attempt without a result, which returns false to run again. */
  public static boolean succeeds(BooleanSupplier attempt) {
    return retry(() -> attempt.getAsBoolean() ? Optional.of(true) : Optional.empty()).isPresent();
  }
}
