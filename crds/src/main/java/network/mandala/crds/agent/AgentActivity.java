package network.mandala.crds.agent;

/**
 * What the operator and the activator agree on about an agent that may sleep, has session affinity,
 * or whose project has no money left: a Lease in its namespace. The operator writes who it is, at
 * which hosts it answers, and in {@code spec.leaseDurationSeconds} after how long without a request
 * it sleeps; the activator writes into {@code spec.renewTime} when somebody last asked.
 */
public final class AgentActivity {

  /** Label of these Leases and of the Services of their agents, with the value {@link #YES}. */
  public static final String LABEL = "mandala.network/activity";

  public static final String YES = "true";

  /** Label: the name of the agent. */
  public static final String AGENT = PodLabels.AGENT;

  /** Annotation: the host names that lead to the agent, with a space between them. */
  public static final String HOSTS = "mandala.network/hosts";

  /**
   * Annotation: the project whose balance is used up. While it is there nobody is woken: every
   * request is answered with 402. Absent: requests are let through.
   */
  public static final String UNPAID = "mandala.network/unpaid";

  /** Annotation beside {@link #UNPAID}, {@link #YES}: the cause is the daily spending limit. */
  public static final String LIMIT_REACHED = "mandala.network/limit-reached";

  /**
   * Annotation beside {@link #UNPAID}, {@link #YES}: the provider blocked it; answer 403 instead.
   */
  public static final String BLOCKED = "mandala.network/blocked";

  /** Annotation beside {@link #UNPAID}: where its owner can top it up; absent: nowhere to link. */
  public static final String TOP_UP_URL = "mandala.network/top-up-url";

  /** Annotation beside {@link #UNPAID}: what the provider says about topping up; may be absent. */
  public static final String TOP_UP_TEXT = "mandala.network/top-up-text";

  /** Annotation beside {@link #UNPAID}: the project's deposit address; may be absent. */
  public static final String TOP_UP_ADDRESS = "mandala.network/top-up-address";

  /** Annotation beside {@link #TOP_UP_ADDRESS}: the URL of the bridge; may be absent. */
  public static final String TOP_UP_BRIDGE = "mandala.network/top-up-bridge";

  /** Annotation, {@link #YES}: the requests of one visitor go to one pod. Absent: to any. */
  public static final String SESSION_AFFINITY = "mandala.network/session-affinity";

  /** Annotation, {@link #YES}: it keeps its pods without requests. Absent: it may sleep. */
  public static final String STAYS_AWAKE = "mandala.network/stays-awake";

  /**
   * Annotation, {@link #YES}: pods that look ready may be ending. The operator writes it first, and
   * ends them only if no request was reported before that.
   */
  public static final String ASLEEP = "mandala.network/asleep";

  /**
   * Annotation: who may call it and at which price, as JSON. Only the access proxy serves such an
   * agent. Absent: anybody may, for free.
   */
  public static final String ACCESS = "mandala.network/access";

  /**
   * Annotation: when the agent stopped needing the access proxy (RFC 3339), while routes follow.
   */
  public static final String ACCESS_ENDED = "mandala.network/access-ended";

  /**
   * Label of a Service whose first port leads to {@link #INTERNAL_PORT}: that port's number in the
   * pods. Its EndpointSlices inherit the label, and lack the port.
   */
  public static final String POD_PORT = "mandala.network/pod-port";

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
