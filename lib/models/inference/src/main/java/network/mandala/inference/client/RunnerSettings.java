package network.mandala.inference.client;

import java.net.URI;
import java.time.Duration;

/**
 * How to call a Runner.
 *
 * @param model used if the Runner lists none; empty for the protocol's default
 * @param contextWindow used if the Runner reports none
 * @param cachesPrompts only for callers of one project, because cache timing reveals earlier
 *     prompts
 */
public record RunnerSettings(
    RunnerKind kind,
    URI url,
    String model,
    int contextWindow,
    Duration timeout,
    RunnerApiKey apiKey,
    boolean cachesPrompts) {

  /** Without prompt caching. */
  public RunnerSettings(
      RunnerKind kind,
      URI url,
      String model,
      int contextWindow,
      Duration timeout,
      RunnerApiKey apiKey) {
    this(kind, url, model, contextWindow, timeout, apiKey, false);
  }

  /** The model to announce if the Runner lists none. */
  ModelFacts defaultModel() {
    return new ModelFacts(model.isEmpty() ? kind.defaultModel() : model, contextWindow);
  }
}
