package network.mandala.crds.metadata;

/** The keys of labels. */
public final class LabelKeys {
  /** The project of a namespace, and of each object that Mandala makes in it. */
  @Key(
      on = "Any",
      writers = "operator client",
      readers = "operator webhook activator admin chart script",
      format = "name")
  public static final String PROJECT = "mandala.network/project";

  /** The Agent that an object was made for. */
  @Key(
      on = "Any",
      writers = "operator client",
      readers = "operator client activator admin script",
      format = "name")
  public static final String AGENT = "mandala.network/agent";

  /** The Spore that an object was made for. */
  @Key(on = "Any", writers = "operator client", readers = "operator activator", format = "name")
  public static final String SPORE = "mandala.network/spore";

  /** The Runner that an object was made for. */
  @Key(
      on = "Any",
      writers = "operator",
      readers = "operator activator gateway chart",
      format = "name")
  public static final String RUNNER = "mandala.network/runner";

  /** The InferenceJob that an object was made for. */
  @Key(on = "Any", writers = "operator", readers = "operator", format = "name")
  public static final String JOB = "mandala.network/job";

  /** What an object is for, such as {@code agent}, {@code build} or {@code database}. */
  @Key(
      on = "Any",
      writers = "operator client",
      readers = "operator client activator admin chart script",
      format = "word")
  public static final String COMPONENT = "mandala.network/component";

  /** The engine of a database's object: postgres, mysql, mongo or redis. */
  @Key(on = "Any", writers = "operator", readers = "operator client admin script", format = "word")
  public static final String DATABASE = "mandala.network/database";

  /** The Agent from whose repository the operator made this one. */
  @Key(on = "Agent", writers = "operator", readers = "operator console", format = "name")
  public static final String PARENT = "mandala.network/parent";

  /** The main Agent of the preview that this Agent belongs to. */
  @Key(on = "Agent", writers = "operator", readers = "operator client console", format = "name")
  public static final String PREVIEW = "mandala.network/preview";

  /** The Agent has scheduled exports. */
  @Key(on = "Agent", writers = "client", readers = "client", format = "true")
  public static final String EXPORTED = "mandala.network/exported";

  /** It runs the code of a fork, so it is kept from the rest of its project. */
  @Key(
      on = "Agent Pod",
      writers = "operator",
      readers = "operator activator chart",
      format = "true")
  public static final String FORK = "mandala.network/fork";

  /**
   * The ID of the release. It is a label on pods, and an annotation on a Deployment, CronJob or
   * ControllerRevision. An agent's pods carry the ID that the release would have without its
   * frontend, so releases that differ only there share it. An agent's Deployment has the annotation
   * only if the two IDs differ.
   */
  @Key(on = "Pod", writers = "operator", readers = "operator", format = "text")
  public static final String RELEASE = "mandala.network/release";

  /** Which of a spore's two sets it belongs to: blue or green. */
  @Key(on = "Deployment Pod", writers = "operator", readers = "operator", format = "word")
  public static final String COLOUR = "mandala.network/colour";

  /** The ID of the request that this one-off pod runs for. */
  @Key(on = "Pod", writers = "operator", readers = "client", format = "text")
  public static final String ONE_OFF = "mandala.network/one-off";

  /** With {@code restricted}, the pod may reach nothing, whatever its project allows. */
  @Key(on = "Pod", writers = "operator", readers = "operator activator chart", format = "word")
  public static final String SANDBOX = "mandala.network/sandbox";

  /** It is {@code restricted} with {@code spec.egress}, and {@code proxy} on that proxy. */
  @Key(on = "Pod", writers = "operator", readers = "operator", format = "word")
  public static final String EGRESS = "mandala.network/egress";

  /** Pods with the same value mount each other's volumes, and so run on one node. */
  @Key(on = "Pod", writers = "operator", readers = "operator", format = "name")
  public static final String VOLUME_GROUP = "mandala.network/volume-group";

  /**
   * With {@code restricted}, the policy mandala-pod-security admits root only in a user namespace.
   */
  @Key(on = "Namespace Job", writers = "operator", readers = "chart", format = "word")
  public static final String POD_SECURITY = "mandala.network/pod-security";

  /** The pod may reach the gateway. */
  @Key(on = "Pod", writers = "operator", readers = "operator", format = "true")
  public static final String MODELS = "mandala.network/models";

  /** The pod of a database's backup may reach a bucket. */
  @Key(on = "Pod", writers = "operator", readers = "operator", format = "true")
  public static final String BUCKET = "mandala.network/bucket";

  /** The pod of a spore may reach the provider's collector. */
  @Key(on = "Pod", writers = "operator", readers = "operator", format = "true")
  public static final String TELEMETRY = "mandala.network/telemetry";

  /**
   * The database server asks for no password. Only the network policies of earlier releases select
   * it, but removing it would restart those servers.
   */
  @Key(on = "Pod", writers = "operator", readers = "operator", format = "true")
  public static final String PASSWORDLESS = "mandala.network/passwordless";

  /** The pod mounts a tenant's volume while a backup or a restore copies it. */
  @Key(on = "Pod", writers = "admin", readers = "admin", format = "true")
  public static final String VOLUME_COPY = "mandala.network/volume-copy";

  /** With {@code dockerfiles}, the build waits in the queue of Dockerfile builds. */
  @Key(on = "Job", writers = "operator", readers = "operator", format = "word")
  public static final String QUEUE = "mandala.network/queue";

  /** The activator watches this object of an agent. */
  @Key(on = "Lease Service", writers = "operator", readers = "activator chart", format = "true")
  public static final String ACTIVITY = "mandala.network/activity";

  /**
   * The pods' port, where the Service's first port leads to the activator instead. Its
   * EndpointSlices inherit the label, and lack the port.
   */
  @Key(on = "Service", writers = "operator", readers = "activator", format = "number")
  public static final String POD_PORT = "mandala.network/pod-port";

  /**
   * The agent has no health check, so a new pod that takes a connection is as good as ready. The
   * Service's EndpointSlices inherit the label.
   */
  @Key(on = "Service", writers = "operator", readers = "activator", format = "true")
  public static final String READY_BY_PORT = "mandala.network/ready-by-port";

  /** It proves to the bridge that the holder of a kubeconfig may write in the project. */
  @Key(on = "ConfigMap", writers = "client", readers = "client admin", format = "true")
  public static final String SIGN_IN = "mandala.network/sign-in";

  /** The InferenceJob that will own this prompt. The label is removed once the job owns it. */
  @Key(on = "Secret", writers = "market", readers = "market", format = "name")
  public static final String PROMPT_WITHOUT_JOB = "mandala.network/prompt-without-job";

  /** It is a throwaway project of {@code mandala doctor}. */
  @Key(on = "Project", writers = "admin", readers = "admin", format = "true")
  public static final String DOCTOR = "mandala.network/doctor";

  /** The script of a K3s server pinned the image, because it could not be pulled again. */
  @Key(on = "Image", writers = "script", readers = "script", format = "true")
  public static final String PINNED = "mandala.network/pinned";

  private LabelKeys() {}
}
