package network.mandala.crds.metadata;

/** The keys of annotations on custom resources, such as Agents and Projects. */
public final class ResourceAnnotations {
  public static final String DOCTOR_HEARTBEAT = "mandala.network/doctor-heartbeat";

  public static final String IMPORT = "mandala.network/import";

  /** With the value {@link #ADMISSION_WARN}, the admission webhook warns instead of rejecting. */
  public static final String ADMISSION = "mandala.network/admission";

  /**
   * Who asked for the present spec, as the client says: a name of the kubeconfig, an identity key.
   * Believed only together with {@link #PUSHED_GENERATION}.
   */
  public static final String PUSHED_BY = "mandala.network/pushed-by";

  /**
   * The {@code metadata.generation} that {@link #PUSHED_BY} is about: when somebody else changes
   * the spec later, it is not held against the wrong person.
   */
  public static final String PUSHED_GENERATION = "mandala.network/pushed-generation";

  /**
   * A {@code spec.source.artifact}, a space, and who pushed it. Unlike {@link #PUSHED_BY}, it
   * outlasts the changes that are made during its build. It is ignored for any other source.
   */
  public static final String SOURCE_PUSHED_BY = "mandala.network/source-pushed-by";

  /**
   * The deployment that brought the present source: 32 hexadecimal digits that a client of the
   * bridge knows it by. Believed only together with {@link #DEPLOYMENT_SOURCE}.
   */
  public static final String DEPLOYMENT = "mandala.network/deployment";

  /**
   * The {@code spec.source} that {@link #DEPLOYMENT} is about, artifact or image: a source that
   * somebody else sets is of no deployment, and an environment that changes is of the same.
   */
  public static final String DEPLOYMENT_SOURCE = "mandala.network/deployment-source";

  /**
   * A {@code spec.source.artifact} whose root folder builds without compilers. It is built in the
   * image that runs it. Ignored for any other source, directory or build command.
   */
  public static final String WITHOUT_COMPILERS = "mandala.network/without-compilers";

  /**
   * A {@code spec.source.artifact}, a space, and the digest of its build plan. If an earlier build
   * had the same plan, the image may be made without a pod. Ignored for any other source.
   */
  public static final String PLAN = "mandala.network/plan";

  /** Followed by the number of an open pull request. The value is {@code branch|fork REF TIME}. */
  public static final String PULL_REQUEST_PREFIX = "pull-request.mandala.network/";

  /**
   * The {@code spec.source.git.url} that the {@link #PULL_REQUEST} annotations are about. They
   * count for no other repository.
   */
  public static final String PULL_REQUESTS_OF = "mandala.network/pull-requests-of";

  /**
   * JSON with the options about the whole application. {@code from} names the file that describes
   * it.
   */
  public static final String APPLICATION = "mandala.network/application";

  /** Annotation: the balance in satoshis that starts the project. */
  public static final String FIRST_DEPOSIT_SATOSHIS = "mandala.network/first-deposit-satoshis";

  public static final String ONE_OFF_PREFIX = "one-off.mandala.network/";

  /**
   * The project's ID and its label, the main one first. Because of the ID, a Project that is made
   * from a copy of the manifest does not inherit the label.
   */
  public static final String ADDRESSES = "mandala.network/addresses";

  public static final String PRUNE = "mandala.network/prune";

  /**
   * On an Agent. The answer is the ConfigMap {@link #metricsName}, whose key {@code request}
   * repeats the value.
   */
  public static final String MEASURE = "mandala.network/measure";

  /**
   * On an Agent. It asks how the serving release's plain variables differ from the spec's. The
   * answer is a JSON object under {@link #variablesKey} in the ConfigMap {@link #metricsName}. It
   * has the release's values, true for a secret that only it has, and null for each variable that
   * the release lacks.
   */
  public static final String COMPARE_VARIABLES = "mandala.network/compare-variables";

  /**
   * On an InferenceJob. The output and the receipt of a finished one are copied to the registry,
   * under {@link #exportTag}. The value {@code KEY@ANYTHING} asks for a part of a session instead,
   * also while it runs: {@link #OUTPUT_SO_FAR} or {@link #windowReceipt}.
   */
  public static final String EXPORT = "mandala.network/export";

  /** On a Project: when the restore started the installation (RFC 3339). */
  public static final String RESTORED_AT = "mandala.network/restored-at";

  /**
   * On a Project or an Agent: its UID, a space, and its creation time before any restore. Because
   * of the UID, an object that is made from a copy of the manifest does not inherit the time.
   */
  public static final String FIRST_CREATED = "mandala.network/first-created";

  /** The ID and the agents, with spaces between them. */
  public static final String APPLICATION_VERSION = "mandala.network/application-version";

  /** On an Agent: the fields that its last push has planned from files. */
  public static final String PLANNED = "mandala.network/planned";

  /** A JSON object with the name of each folder. */
  public static final String VOLUME_NAMES = "mandala.network/volume-names";

  /**
   * On a main Agent that is rolled back: the version that is meant, where its release has served in
   * several. Without it, the latest of them is meant.
   */
  public static final String ROLLBACK_VERSION = "mandala.network/rollback-version";

  /** The {@code spec.release} that ends with the main agent's rollback. Any other is a person's. */
  public static final String ROLLED_BACK_WITH_MAIN = "mandala.network/rolled-back-with-main";

  /** From the agent's own repository. */
  public static final String GIT_FIELDS = "mandala.network/git-fields";

  /** From the agent that it is a service or a preview of. */
  public static final String PARENT_FIELDS = "mandala.network/parent-fields";

  public static final String SET_FIELDS = "mandala.network/set-fields";

  /** On an Agent: the UIDs of the claims that a push dropped on purpose. */
  public static final String DISCARDED_CLAIMS = "mandala.network/discarded-claims";

  public static final String MEMBERS = "mandala.network/members";

  /** The fields that this patch stated. The API server also gives it the defaults that it adds. */
  public static final String PATCHED_FIELDS = "mandala.network/patched-fields";

  /** The names of the variables that came from a manifest: the next one may drop them. */
  public static final String MANIFEST_VARIABLES = "mandala.network/manifest-variables";

  /** The ports of an image are a person's choice, and not what the image declares. */
  public static final String GIVEN_PORTS = "mandala.network/given-ports";

  /** Has the hash of each rule for a secret that a child shares with its parent. */
  public static final String PARENT_SECRET_RULES = "mandala.network/parent-secret-rules";

  /** This annotation tells a preview by which edition of the rules to read its files. */
  public static final String PARENT_RULES = "mandala.network/parent-rules";

  /** Holds the Project's UID, so that a copy of the Project in a backup reopens nothing. */
  public static final String REOPEN_ACCOUNT = "mandala.network/reopen-account";

  /** Annotation of a resource that exists only to prove that reconciling works. */
  public static final String CANARY = "mandala.network/canary";

  public static final String ORDER = "mandala.network/order";

  public static final String ORDER_MAC = "mandala.network/order-mac";

  public static final String PUBLISHED = "mandala.network/published";

  public static final String SERIES_PREFIX = "mandala.network/series-";

  public static final String ROTATE_PREFIX = "mandala.network/rotate-";

  public static final String BACKUP_PREFIX = "mandala.network/backup-";

  public static final String RESTORE_PREFIX = "mandala.network/restore-";

  public static final String DELETE_BACKUP_PREFIX = "mandala.network/delete-backup-";

  public static final String STARTED_PREFIX = "mandala.network/started-";

  private ResourceAnnotations() {}
}
