package network.mandala.crds.agent;

import network.mandala.crds.metadata.LabelKeys;

/** The values of {@link LabelKeys#COMPONENT} on the pods of an Agent. The operator writes them. */
public final class PodLabels {
  @Deprecated public static final String AGENT = LabelKeys.AGENT;
  @Deprecated public static final String COMPONENT = LabelKeys.COMPONENT;

  /** The program. */
  public static final String COMPONENT_AGENT = "agent";

  /** What builds its image. */
  public static final String COMPONENT_BUILD = "build";

  public static final String COMPONENT_FRONTEND = "frontend";

  /** The server of a database. */
  public static final String COMPONENT_DATABASE = "database";

  /** A backup or restore of a database. */
  public static final String COMPONENT_DATABASE_JOB = "database-job";

  @Deprecated public static final String DATABASE = LabelKeys.DATABASE;

  /** A pod for one command of a tenant. */
  public static final String COMPONENT_ONE_OFF = "one-off";

  /** The release command. */
  public static final String COMPONENT_RELEASE = "release";

  /** The proxy of an agent with spec.egress. */
  public static final String COMPONENT_EGRESS = "egress";

  @Deprecated public static final String FORK = LabelKeys.FORK;
  @Deprecated public static final String SANDBOX = LabelKeys.SANDBOX;

  private PodLabels() {}
}
