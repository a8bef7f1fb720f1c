package network.mandala.cli.agent;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.agent.application.Applications;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.price.Estimate;
import network.mandala.tenant.api.error.TenantError;

/** Reports the range of each service of a repository while the commit is built. Not thread-safe. */
final class CommitEstimates {
  private final Supplier<List<Agent>> agents;
  private final BiConsumer<String, Estimate> output;
  private final Map<String, Estimate> reported = new HashMap<>();
  private String seenVersion = "";

  CommitEstimates(Supplier<List<Agent>> agents, BiConsumer<String, Estimate> output) {
    this.agents = agents;
    this.output = output;
  }

  /** Says nothing twice, and nothing before a commit is planned. */
  void report(Agent main) {
    var source = main.getSpec().source();
    var version = main.getMetadata().getResourceVersion();
    if (source.git() == null || source.commit() == null || Objects.equals(seenVersion, version)) {
      return;
    }
    try {
      var services = Applications.servicesOf(main.getMetadata().getName(), agents.get());
      Stream.concat(Stream.of(main), services.stream()).forEach(this::reportIfNew);
      seenVersion = version;
    } catch (TenantError _) {
      // The push goes on, and its next read asks again.
    }
  }

  private void reportIfNew(Agent agent) {
    var status = agent.getStatus();
    var name = agent.getMetadata().getName();
    if (status != null
        && status.estimate() != null
        && Objects.equals(status.observedGeneration(), agent.getMetadata().getGeneration())
        && !status.estimate().equals(reported.put(name, status.estimate()))) {
      output.accept(name, status.estimate());
    }
  }
}
