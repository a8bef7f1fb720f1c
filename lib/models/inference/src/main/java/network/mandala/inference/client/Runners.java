package network.mandala.inference.client;

import java.net.http.HttpClient;

/** Opens backends that share one HTTP client. Opening one is cheap. Thread-safe. */
public final class Runners implements AutoCloseable {
  private final HttpClient http;
  private final CallTracer tracer;

  public Runners(CallTracer tracer) {
    this(tracer, RunnerClient.http());
  }

  /** Takes over the client, and closes it. */
  public Runners(CallTracer tracer, HttpClient http) {
    this.http = http;
    this.tracer = tracer;
  }

  public ModelBackend open(RunnerSettings settings) {
    var client = new RunnerClient(settings, tracer, http);
    return switch (settings.kind()) {
      case MOCK -> new MockRunner();
      case HTTP -> new ContractRunner(client, settings);
      case LLAMA_CPP -> new LlamaCppRunner(client, settings);
      case OPENAI -> new OpenAiRunner(client, settings);
      case VLLM -> new VllmRunner(client, settings);
    };
  }

  /** Aborts all calls in progress. */
  @Override
  public void close() {
    http.shutdownNow();
  }
}
