package network.mandala.inference.client;

import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.Map;

/** Traces calls to Runners, without tying this library to a tracing SDK. */
@FunctionalInterface
public interface CallTracer {
  CallTracer NONE = (_, _) -> new Call() {};

  /**
   * @param base the Runner's URL, whose path may contain a secret
   */
  Call start(URI base, String path);

  /** One traced call. Used only by the thread that started it. */
  interface Call extends AutoCloseable {
    /** Request headers that propagate the trace. */
    default Map<String, String> headers() {
      return Map.of();
    }

    default void responded(HttpHeaders headers) {}

    default void failed(RunnerFailed failure) {}

    @Override
    default void close() {}
  }
}
