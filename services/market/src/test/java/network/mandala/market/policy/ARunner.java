package network.mandala.market.policy;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import network.mandala.candidates.RunnerCandidates;
import network.mandala.crds.runner.Runner;
import network.mandala.scheduler.job.RunnerCandidate;

/** Builds Runners. Those of the project {@code models} are shared. */
public final class ARunner {

  /** 100 tokens for a prompt of 4 bytes cost at most 52 satoshis. */
  public static final String PRICED =
      "pricing: {inputMillisatoshis: 100, outputMillisatoshis: 500}";

  private ARunner() {}

  /** One of {@code tiny} with a ready pod. */
  public static RunnerCandidate shared(String spec) {
    return of("models", "tiny", spec, 1);
  }

  public static RunnerCandidate of(String project, String model, String spec, int readyPods) {
    var yaml =
        """
        metadata: {name: runner, namespace: mandala-project-%s}
        spec: {backend: llama_cpp, model: {id: %s}, %s}
        status: {url: "http://runner", readyReplicas: %d}
        """
            .formatted(project, model, spec, readyPods);
    return RunnerCandidates.of(Serialization.unmarshal(yaml, Runner.class), List.of("models"));
  }
}
