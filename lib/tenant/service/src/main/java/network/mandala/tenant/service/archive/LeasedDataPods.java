package network.mandala.tenant.service.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.DatabaseState;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.exec.CommandPipe;
import network.mandala.tenant.service.exec.PodLease;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.tenant.service.progress.Waiting;

/**
 * Gets the pods of an export or an import through the tenant's operations, in a client or in the
 * bridge.
 *
 * @param guard that of each {@link PodLease}
 */
public record LeasedDataPods(ProjectApi project, Waiting waiting, UnaryOperator<Runnable> guard)
    implements DataPods {
  @Override
  public Shell volume(String agent) {
    return start(agent, id -> project.oneOffs().holdVolume(agent, id));
  }

  @Override
  public Shell database(String agent, Engine engine) {
    waiting.follow(() -> project.agents().get(agent), found -> readiness(found, engine));
    return start(agent, id -> project.oneOffs().holdDump(agent, id, engine));
  }

  /** Whether the server of a database answers. That of a suspended agent is about to start. */
  public static Progress readiness(Agent agent, Engine engine) {
    var status = Objects.requireNonNullElseGet(agent.getStatus(), AgentStatus::empty);
    if (status.databases().stream()
        .anyMatch(it -> it.name().equals(engine.word()) && it.state() == DatabaseState.READY)) {
      return new Progress.Arrived();
    }
    return StatusConditions.find(status.conditions(), AgentCondition.DATABASES_READY.word())
        .filter(
            it ->
                AgentReason.needsTenant(it.getReason())
                    && !AgentReason.SUSPENDED.word().equals(it.getReason()))
        .<Progress>map(it -> new Progress.Stuck(StatusConditions.describe(it)))
        .orElse(
            new Progress.Underway(
                "waiting for %s of %s".formatted(engine.word(), agent.getMetadata().getName())));
  }

  private Shell start(String agent, Consumer<String> hold) {
    var lease = new PodLease(project, agent, hold, guard);
    try {
      return new Leased(project, agent, lease.await(waiting), lease);
    } catch (RuntimeException e) {
      lease.close();
      throw e;
    }
  }

  private record Leased(ProjectApi project, String agent, String pod, PodLease lease)
      implements Shell {
    @Override
    public String pipe(List<String> command, InputStream input, OutputStream output)
        throws IOException {
      return new CommandPipe(project, agent, pod).run(command, input::transferTo, output);
    }

    @Override
    public String download(List<String> command, OutputStream output) throws IOException {
      return new CommandPipe(project, agent, pod).download(command, output);
    }

    @Override
    public void close() {
      lease.close();
    }
  }
}
