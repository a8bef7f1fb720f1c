package network.mandala.operator.agent.decide.plan;

import network.mandala.crds.agent.ReleaseCommandState;
import network.mandala.operator.agent.decide.data.DataJobs;
import network.mandala.operator.agent.decide.database.DatabaseWork;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.reconcile.Jobs;

/** Says when an agent must be read past the caches. Pure. */
public final class LiveReads {
  private LiveReads() {}

  /**
   * Whether the next decision may start or interrupt a Job that works on data. It must then not
   * rely on caches, which may lack what has just begun.
   */
  public static boolean areNeeded(Observed observed) {
    var open =
        observed.jobs().stream().filter(job -> DataJobs.includes(job) && !Jobs.isFinished(job));
    if (observed.status().releaseCommands().stream()
        .anyMatch(run -> run.state() == ReleaseCommandState.RUNNING)) {
      return true;
    }
    return AgentStop.why(observed).isPresent()
        ? open.anyMatch(job -> !Jobs.isSuspended(job))
            || observed.servers().stream()
                .anyMatch(server -> LiveDeployment.orZero(server.getSpec().getReplicas()) > 0)
        : open.findAny().isPresent()
            || DatabaseWork.all(observed.databases()).anyMatch(DatabaseWork::hasRequest);
  }
}
