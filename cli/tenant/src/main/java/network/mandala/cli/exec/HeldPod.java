package network.mandala.cli.exec;

import java.time.Duration;
import java.util.function.Consumer;
import network.mandala.cli.follow.Polling;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.exec.PodLease;
import network.mandala.terminal.AtExit;
import network.mandala.terminal.Console;

/** A one-off pod, kept for as long as this is open. */
public final class HeldPod implements AutoCloseable {
  private final ProjectApi project;
  private final String agent;
  private final PodLease lease;

  /** With an engine it has that database's tools; with null, the agent's release. */
  public HeldPod(ProjectApi project, String agent, Engine engine) {
    this(id -> project.oneOffs().hold(agent, id, engine), project, agent);
  }

  /** The pod of an export or an import. */
  public static HeldPod ofVolume(ProjectApi project, String agent) {
    return new HeldPod(id -> project.oneOffs().holdVolume(agent, id), project, agent);
  }

  private HeldPod(Consumer<String> request, ProjectApi project, String agent) {
    this.project = project;
    this.agent = agent;
    lease = new PodLease(project, agent, request, HeldPod::alsoAtExit);
  }

  /** The guard of a lease, so that Ctrl-C ends the pod too. */
  public static Runnable alsoAtExit(Runnable release) {
    return new AtExit(release)::close;
  }

  /** Waits until it runs. */
  public PodShell await(Console console, Duration timeout) {
    return new PodShell(project, agent, lease.await(new Polling(console).upTo(timeout)));
  }

  @Override
  public void close() {
    lease.close();
  }

  public boolean isRunning() {
    try {
      return lease.load().pod() != null;
    } catch (TenantError e) {
      if (e.code() != ErrorCode.CONFLICT) {
        throw e;
      }
      return false;
    }
  }
}
