package network.mandala.crds.metadata;

/** The keys of labels. */
public final class LabelKeys {
  public static final String VOLUME_COPY = "mandala.network/volume-copy";

  public static final String DOCTOR = "mandala.network/doctor";

  /** Label of these Leases and of the Services of their agents, with the value {@link #YES}. */
  public static final String ACTIVITY = "mandala.network/activity";

  /**
   * Label of a Service whose first port leads to {@link #INTERNAL_PORT}: that port's number in the
   * pods. Its EndpointSlices inherit the label, and lack the port.
   */
  public static final String POD_PORT = "mandala.network/pod-port";

  /** The name of the Agent. */
  public static final String AGENT = "mandala.network/agent";

  /** What a pod is for: one of the words below. */
  public static final String COMPONENT = "mandala.network/component";

  /** Which database: postgres, mysql, mongo or redis. */
  public static final String DATABASE = "mandala.network/database";

  /** On the pods that run a fork's code. */
  public static final String FORK = "mandala.network/fork";

  /** On pods that may reach nothing. */
  public static final String SANDBOX = "mandala.network/sandbox";

  /** The name of the Runner: on its pods, its Deployment and its Service. */
  public static final String RUNNER = "mandala.network/runner";

  /** The name of the Spore: on its pods, its Deployments and its Service. */
  public static final String SPORE = "mandala.network/spore";

  /** To which of its two sets a pod or a Deployment belongs: {@code blue} or {@code green}. */
  public static final String COLOUR = "mandala.network/colour";

  public static final String ONE_OFF = "mandala.network/one-off";

  /** On the Agents of a preview: the name of its main one. */
  public static final String PREVIEW = "mandala.network/preview";

  public static final String SIGN_IN = "mandala.network/sign-in";

  /** Label of pods, or annotation of their Deployment: the release that they run. */
  public static final String RELEASE = "mandala.network/release";

  /** Label of Jobs that wait for their turn. */
  public static final String QUEUE = "mandala.network/queue";

  public static final String PROJECT = "mandala.network/project";

  /** The InferenceJob that owns an object. */
  public static final String JOB = "mandala.network/job";

  /** On backup pods that may reach a bucket, with the value true. */
  public static final String BUCKET = "mandala.network/bucket";

  /**
   * On database servers that ask for no password, with the value true. Only the network policies of
   * earlier releases select it, but removing it would restart those servers.
   */
  public static final String PASSWORDLESS = "mandala.network/passwordless";

  /** On an Agent that the operator made: the name of the Agent whose repository it is from. */
  public static final String PARENT = "mandala.network/parent";

  /** On pods that may reach the gateway, with the value true. */
  public static final String MODELS = "mandala.network/models";

  /** Set to true on the pods of spores that may reach the provider's collector. */
  public static final String TELEMETRY = "mandala.network/telemetry";

  /**
   * Set to {@link #RESTRICTED} on the pods of an agent with spec.egress, and to {@link #PROXY} on
   * its proxy.
   */
  public static final String EGRESS = "mandala.network/egress";

  /** A label on a prompt until its job owns it. */
  public static final String PROMPT_WITHOUT_JOB = "mandala.network/prompt-without-job";

  private LabelKeys() {}
}
