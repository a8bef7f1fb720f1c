package network.mandala.gateway.standalone;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import network.mandala.gateway.request.Refused;
import network.mandala.inference.client.Completion;
import network.mandala.inference.client.CompletionRequest;
import network.mandala.inference.client.ModelBackend;
import network.mandala.inference.client.ModelFacts;
import network.mandala.inference.client.RunnerApiKey;
import network.mandala.inference.client.RunnerKind;
import network.mandala.inference.client.RunnerSettings;
import network.mandala.inference.client.Runners;

/** Calls the node's own llama-server, whose port changes with each restart. Thread-safe. */
record SupervisedBackend(LoadedModel model, Runners runners, Duration timeout)
    implements ModelBackend {
  /** A small model is back within this time, so its callers see no error. */
  private static final Duration RESTART_WAIT = Duration.ofSeconds(5);

  @Override
  public List<ModelFacts> models() {
    return List.of(model.facts());
  }

  @Override
  public Completion infer(CompletionRequest request) {
    return open().infer(request);
  }

  @Override
  public Completion stream(CompletionRequest request, Consumer<String> deltas) {
    return open().stream(request, deltas);
  }

  @Override
  public boolean isHealthy() {
    return model.llama().server().address().isPresent();
  }

  /** Waits briefly for a restart, and then throws {@link Refused}. */
  URI awaitAddress() {
    try {
      return model.llama().server().awaitAddress(RESTART_WAIT).orElseThrow(SupervisedBackend::down);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw down();
    }
  }

  private ModelBackend open() {
    return runners.open(
        new RunnerSettings(
            RunnerKind.LLAMA_CPP,
            awaitAddress(),
            model.facts().id(),
            model.facts().contextWindow(),
            timeout,
            new RunnerApiKey(model.llama().apiKey())));
  }

  private static Refused down() {
    return new Refused(
        503,
        "runner-unavailable",
        List.of("the model is restarting, and no payment was used: try again"));
  }
}
