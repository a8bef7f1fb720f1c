package network.mandala.cli.agent;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.price.Estimate;
import network.mandala.kubernetes.agent.DataPart;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.terminal.Console;

/**
 * Says what the agents of a push cost with their databases and volumes, by the operator's estimate.
 */
record AddedCost(ProjectApi project, Console console) {
  private static final int ATTEMPTS = 15;
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** Silent where nothing is charged, or the operator is slow. */
  void report(List<Agent> applied) {
    for (var agent : applied) {
      estimate(agent)
          .ifPresent(
              cost ->
                  console.progress(
                      "%s costs %d to %d satoshis an hour%s"
                          .formatted(
                              agent.getMetadata().getName(),
                              cost.satoshisPerHourMin(),
                              cost.satoshisPerHourMax(),
                              Stream.of(DataPart.values())
                                  .filter(part -> part.in(agent.getSpec()).isPresent())
                                  .map(part -> ", with " + part.word())
                                  .collect(Collectors.joining()))));
    }
  }

  private Optional<Estimate> estimate(Agent applied) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      var agent = project.agents().get(applied.getMetadata().getName());
      if (AgentProgress.isObserved(agent, applied.getMetadata().getGeneration())) {
        return Optional.ofNullable(agent.getStatus().estimate());
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
    return Optional.empty();
  }
}
