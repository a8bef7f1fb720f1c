package network.mandala.runner.backend;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.function.Consumer;
import network.mandala.llama.ModelLoadException;
import network.mandala.runner.call.Completion;
import network.mandala.runner.call.InferRequest;
import network.mandala.runner.call.OpenAiCall;
import network.mandala.runner.call.Refused;

/**
 * Runs one model. Thread-safe; interrupting a thread stops its call. Calls throw {@link Refused}
 * for client errors and IOException for failures.
 */
public interface Backend extends AutoCloseable {
  /** Loads the model and waits until it is ready, or throws {@link ModelLoadException}. */
  void start() throws IOException, InterruptedException;

  boolean isReady();

  /** Available after {@link #start}. */
  Facts facts();

  /** Streams the output to the consumer. */
  Completion infer(InferRequest request, Consumer<String> pieces)
      throws IOException, InterruptedException;

  /**
   * Runs an OpenAI-compatible call.
   *
   * @param events receives the events of a stream; the last has the usage
   * @return the whole response, or the last event
   */
  JsonNode answer(OpenAiCall call, Consumer<JsonNode> events)
      throws IOException, InterruptedException;

  /** The input tokens of a chat, including its template. */
  default long countTokens(OpenAiCall chat) throws IOException, InterruptedException {
    throw new Refused(404, "not-found");
  }

  @Override
  void close();
}
