package network.mandala.cli.exec;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.function.Consumer;
import network.mandala.cli.follow.Polling;
import network.mandala.runtime.PeriodicTasks;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.terminal.AtExit;
import network.mandala.terminal.Console;

/** A one-off pod, kept for as long as this is open. */
public final class HeldPod implements AutoCloseable {
  private static final Duration RENEWAL = Duration.ofSeconds(45);
  private final String id = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
  private final PeriodicTasks renewals = new PeriodicTasks();
  private final ProjectApi project;
  private final String agent;
  private final AtExit release;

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
    Runnable hold = () -> request.accept(id);
    hold.run();
    renewals.every(RENEWAL, "one-off", hold);
    release = new AtExit(this::release);
  }

  /** Waits until it runs. */
  public PodShell await(Console console, Duration timeout) {
    return new PodShell(
        project,
        agent,
        new Polling(console)
            .follow(
                () -> project.oneOffs().get(agent, id),
                found ->
                    found.pod() == null
                        ? new Progress.Underway(found.message())
                        : new Progress.Arrived(),
                timeout)
            .pod());
  }

  private void release() {
    renewals.close();
    try {
      project.oneOffs().release(agent, id);
    } catch (TenantError _) {
      // It ends by itself when its time is up.
    }
  }

  @Override
  public void close() {
    release.close();
  }

  public boolean isRunning() {
    try {
      return project.oneOffs().get(agent, id).pod() != null;
    } catch (TenantError e) {
      if (e.code() != ErrorCode.CONFLICT) {
        throw e;
      }
      return false;
    }
  }
}
