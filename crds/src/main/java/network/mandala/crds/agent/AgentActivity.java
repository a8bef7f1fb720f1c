package network.mandala.crds.agent;

import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;

/**
 * What the operator and the activator agree on about an agent that may sleep, has session affinity,
 * or whose project has no money left: a Lease in its namespace. The operator writes who it is, at
 * which hosts it answers, and in {@code spec.leaseDurationSeconds} after how long without a request
 * it sleeps; the activator writes into {@code spec.renewTime} when somebody last asked.
 */
public final class AgentActivity {

  @Deprecated public static final String LABEL = LabelKeys.ACTIVITY;

  public static final String YES = "true";

  @Deprecated public static final String AGENT = LabelKeys.AGENT;
  @Deprecated public static final String HOSTS = ObjectAnnotations.HOSTS;
  @Deprecated public static final String UNPAID = ObjectAnnotations.UNPAID;
  @Deprecated public static final String LIMIT_REACHED = ObjectAnnotations.LIMIT_REACHED;
  @Deprecated public static final String BLOCKED = ObjectAnnotations.BLOCKED;
  @Deprecated public static final String TOP_UP_URL = ObjectAnnotations.TOP_UP_URL;
  @Deprecated public static final String TOP_UP_TEXT = ObjectAnnotations.TOP_UP_TEXT;
  @Deprecated public static final String TOP_UP_ADDRESS = ObjectAnnotations.TOP_UP_ADDRESS;
  @Deprecated public static final String TOP_UP_BRIDGE = ObjectAnnotations.TOP_UP_BRIDGE;
  @Deprecated public static final String SESSION_AFFINITY = ObjectAnnotations.SESSION_AFFINITY;
  @Deprecated public static final String STAYS_AWAKE = ObjectAnnotations.STAYS_AWAKE;
  @Deprecated public static final String ASLEEP = ObjectAnnotations.ASLEEP;
  @Deprecated public static final String ACCESS = ObjectAnnotations.ACCESS;
  @Deprecated public static final String ACCESS_ENDED = ObjectAnnotations.ACCESS_ENDED;
  @Deprecated public static final String POD_PORT = LabelKeys.POD_PORT;

  /** The activator's port for the routes of agents with members or a price. */
  public static final int ACCESS_PORT = 8085;

  /** The activator's port for calls within a project. */
  public static final int INTERNAL_PORT = 8086;

  /** The name of {@link #SERVICE_PORT}. */
  public static final String SERVICE_PORT_NAME = "http";

  /** The port of the agent's Service that gets its requests. */
  public static final int SERVICE_PORT = 80;

  private AgentActivity() {}
}
