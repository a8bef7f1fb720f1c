package network.mandala.operator.agent.decide.plan;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.OptionalInt;
import network.mandala.agent.application.MoveStop;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.AgentType;
import network.mandala.operator.agent.decide.database.AgentDatabases;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.observed.ObservedAgent;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;
import network.mandala.operator.agent.decide.release.ReleaseContent;
import network.mandala.operator.reconcile.Deployments;

/**
 * Decides the replica count. It is not part of the desired Deployment: dropping an applied field
 * when an autoscaler takes over would briefly reset it to 1.
 */
public final class AgentReplicas {

  private AgentReplicas() {}

  /** Whether an autoscaler decides. A volume is for one pod only. */
  public static boolean isAutoscaled(Observed observed, ReleaseContent content) {
    var scaling = observed.spec().scaling();
    return scaling.replicas() == null && scaling.max() > scaling.min() && !content.hasVolume();
  }

  /** Whether there can be more than one pod at a time. */
  public static boolean maySpread(Observed observed, ReleaseContent content) {
    return isAutoscaled(observed, content) || fixed(observed, content) > 1;
  }

  /** Whether the tenant has suspended or moved the agent. */
  static boolean isSuspended(ObservedAgent observed) {
    var replicas = observed.spec().scaling().replicas();
    return observed.spec().suspend()
        || (replicas != null && replicas == 0)
        || MoveStop.of(observed.agent()).isPresent();
  }

  /**
   * The count depends on the Deployment as it is after the children are applied, which may be new.
   *
   * @param fromZero for a Deployment without replicas; null to leave it so
   * @param otherwise for any other; null if the autoscaler owns the count
   */
  public record Count(Integer fromZero, Integer otherwise) {
    public static final Count ZERO = new Count(0, 0);

    /** Empty if the live count is to stay. */
    public OptionalInt toWrite(Deployment live) {
      int present = Deployments.replicas(live);
      var wanted = present == 0 ? fromZero : otherwise;
      return wanted == null || wanted == present ? OptionalInt.empty() : OptionalInt.of(wanted);
    }
  }

  public static Count desired(Observed observed, ReleaseContent content) {
    boolean isAutoscaled = isAutoscaled(observed, content);
    // An autoscaler does not scale up from zero.
    int count = isAutoscaled ? observed.spec().scaling().min() : fixed(observed, content);
    var live = observed.deployment();
    // After a suspension its databases come first. They are not checked while pods run.
    boolean mayStart =
        (live == null || Deployments.replicas(live) == 0)
            && AgentDatabases.areReadyFor(observed.databases(), content);
    return new Count(mayStart ? count : null, isAutoscaled ? null : count);
  }

  /** Number of pods when no autoscaler decides. */
  static int fixed(Observed observed, ReleaseContent content) {
    var scaling = observed.spec().scaling();
    int wanted = scaling.replicas() == null ? scaling.min() : scaling.replicas();
    return !content.hasVolume() ? wanted : Math.min(1, wanted);
  }

  /** Whether the agent can scale to zero, which needs the activator. */
  public static boolean maySleep(ObservedTraffic observed) {
    return wantsSleep(observed)
        && !polls(observed.spec())
        && (observed.isPublic() || !observed.isFork())
        && !observed.activatorAddress().isEmpty();
  }

  /** Whether the agent polls for messages, so that no request shows that it is in use. */
  public static boolean polls(AgentSpec spec) {
    return spec.type() == AgentType.OPENCLAW || spec.type() == AgentType.AGIDENTITY;
  }

  /** Whether the spec asks for sleep. A fixed replica count takes precedence. */
  public static boolean wantsSleep(ObservedAgent observed) {
    var scaling = observed.spec().scaling();
    return scaling.sleep() != null && scaling.replicas() == null;
  }
}
