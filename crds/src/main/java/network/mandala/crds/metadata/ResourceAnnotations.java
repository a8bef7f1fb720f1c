package network.mandala.crds.metadata;

/** The keys of annotations on the custom resources, such as Agents and Projects. */
public final class ResourceAnnotations {
  /** With {@code warn}, the admission webhook warns instead of rejecting. */
  @Key(on = "Resource", writers = "tenant client", readers = "webhook", format = "word")
  public static final String ADMISSION = "mandala.network/admission";

  /**
   * Its UID, a space, and its creation time before any restore. Because of the UID, an object that
   * is made from a copy of the manifest does not inherit the time.
   */
  @Key(on = "Agent Project", writers = "admin", readers = "client admin", format = "text")
  public static final String FIRST_CREATED = "mandala.network/first-created";

  /**
   * Who asked for the present spec, as the client says: a name of the kubeconfig, or an identity
   * key. It is believed only together with {@code pushed-generation}.
   */
  @Key(on = "Agent", writers = "client", readers = "operator client", format = "text")
  public static final String PUSHED_BY = "mandala.network/pushed-by";

  /**
   * The generation that {@code pushed-by} is about, so that a later change is not attributed to the
   * wrong person.
   */
  @Key(on = "Agent", writers = "client admin", readers = "operator admin", format = "number")
  public static final String PUSHED_GENERATION = "mandala.network/pushed-generation";

  /**
   * A {@code spec.source.artifact}, a space, and who pushed it. Unlike {@code pushed-by}, it
   * outlasts the changes that are made during its build. It is ignored for any other source.
   */
  @Key(on = "Agent", writers = "client", readers = "operator", format = "text")
  public static final String SOURCE_PUSHED_BY = "mandala.network/source-pushed-by";

  /**
   * The 32 hexadecimal digits of the bridge's deployment that brought the present source. The
   * operator believes it only together with {@code deployment-source}.
   */
  @Key(on = "Agent", writers = "client", readers = "operator client", format = "text")
  public static final String DEPLOYMENT = "mandala.network/deployment";

  /**
   * The artifact or image that {@code deployment} is about. A source that somebody else sets
   * belongs to no deployment, but a changed environment belongs to the same one.
   */
  @Key(on = "Agent", writers = "client admin", readers = "operator admin", format = "text")
  public static final String DEPLOYMENT_SOURCE = "mandala.network/deployment-source";

  /**
   * A {@code spec.source.artifact} whose root folder is built without compilers, in the image that
   * runs it. It is ignored for any other source, directory or build command.
   */
  @Key(on = "Agent", writers = "client", readers = "operator", format = "text")
  public static final String WITHOUT_COMPILERS = "mandala.network/without-compilers";

  /**
   * A {@code spec.source.artifact}, a space, and the digest of its build plan. If an earlier build
   * had the same plan, the image may be made without a pod. It is ignored for any other source.
   */
  @Key(on = "Agent", writers = "client", readers = "operator", format = "text")
  public static final String PLAN = "mandala.network/plan";

  /** The fields that a push's patch stated, until that push has adopted them. */
  @Key(on = "Agent", writers = "client", readers = "client", format = "JSON")
  public static final String PATCHED_FIELDS = "mandala.network/patched-fields";

  /**
   * What the last push left to its plan, by names such as {@code buildCommand}, and {@code
   * application} if it was a folder without a manifest. Without it, the next push repeats those
   * values as options.
   */
  @Key(on = "Agent", writers = "client", readers = "client console operator", format = "list")
  public static final String PLANNED = "mandala.network/planned";

  /** The variables from a manifest or a plan. Without it, they count as given by a person. */
  @Key(on = "Agent", writers = "client", readers = "client", format = "list")
  public static final String MANIFEST_VARIABLES = "mandala.network/manifest-variables";

  /** A person chose the ports of the image. Without it, the next push takes the image's own. */
  @Key(on = "Agent", writers = "client", readers = "client", format = "true")
  public static final String GIVEN_PORTS = "mandala.network/given-ports";

  /** The paths that {@code agent set} gave. Without it, they no longer count as settings. */
  @Key(on = "Agent", writers = "client operator", readers = "client operator", format = "list")
  public static final String SET_FIELDS = "mandala.network/set-fields";

  /** The fields from the repository, as {@code PATH=HASH}. Without it, they count as a person's. */
  @Key(
      on = "Agent",
      writers = "operator client admin",
      readers = "operator client admin",
      format = "words")
  public static final String GIT_FIELDS = "mandala.network/git-fields";

  /** The fields from the parent, as {@code PATH=HASH}. Without it, they count as a person's. */
  @Key(
      on = "Agent",
      writers = "operator client admin",
      readers = "operator client admin",
      format = "words")
  public static final String PARENT_FIELDS = "mandala.network/parent-fields";

  /** The hash of each egress rule for a secret that the agent shares with its parent. */
  @Key(on = "Agent", writers = "operator", readers = "operator", format = "words")
  public static final String PARENT_SECRET_RULES = "mandala.network/parent-secret-rules";

  /** The edition of the planner's rules by which a preview reads its files. */
  @Key(on = "Agent", writers = "operator", readers = "operator", format = "number")
  public static final String PARENT_RULES = "mandala.network/parent-rules";

  /**
   * An open pull request. The key ends in its number. The value is {@code branch} or {@code fork},
   * its ref and a time, with spaces between them.
   */
  @Key(on = "Agent", writers = "client admin", readers = "operator client", format = "text")
  public static final String PULL_REQUEST_PREFIX = "pull-request.mandala.network/";

  /** The repository that the pull requests are about. They count for no other one. */
  @Key(on = "Agent", writers = "client operator admin", readers = "operator client", format = "URL")
  public static final String PULL_REQUESTS_OF = "mandala.network/pull-requests-of";

  /** The options of the whole application. {@code from} names the file that describes it. */
  @Key(
      on = "Agent",
      writers = "tenant client operator admin",
      readers = "client operator",
      format = "JSON")
  public static final String APPLICATION = "mandala.network/application";

  /** The ID of the application's version, and then its agents, the main one first. */
  @Key(
      on = "Agent",
      writers = "client operator",
      readers = "client operator console",
      format = "words")
  public static final String APPLICATION_VERSION = "mandala.network/application-version";

  /** The name that the application's files give to each folder of the agent's volume. */
  @Key(on = "Agent", writers = "client operator", readers = "client operator", format = "JSON")
  public static final String VOLUME_NAMES = "mandala.network/volume-names";

  /**
   * The version that a rolled back main Agent returns to, if its release has served in several.
   * Without it, the latest of them is meant.
   */
  @Key(on = "Agent", writers = "client", readers = "client operator", format = "text")
  public static final String ROLLBACK_VERSION = "mandala.network/rollback-version";

  /**
   * The {@code spec.release} that this service loses when the main agent's rollback ends. Any other
   * {@code spec.release} was set by a person, and stays.
   */
  @Key(on = "Agent", writers = "client operator", readers = "client operator", format = "text")
  public static final String ROLLED_BACK_WITH_MAIN = "mandala.network/rolled-back-with-main";

  /** The UIDs of the claims that a push dropped on purpose. */
  @Key(on = "Agent", writers = "client admin", readers = "operator admin", format = "list")
  public static final String DISCARDED_CLAIMS = "mandala.network/discarded-claims";

  /**
   * A new value starts a backup of a database. The key ends in the engine, such as {@code mysql}.
   */
  @Key(on = "Agent", writers = "tenant client admin", readers = "operator admin", format = "text")
  public static final String BACKUP_PREFIX = "mandala.network/backup-";

  /**
   * A new value, {@code NAME} or {@code NAME@ID}, restores that backup. The key ends in the engine.
   * Another ID repeats the request.
   */
  @Key(on = "Agent", writers = "tenant client admin", readers = "operator admin", format = "text")
  public static final String RESTORE_PREFIX = "mandala.network/restore-";

  /**
   * A new value, {@code NAME} or {@code NAME@ID}, deletes that backup. The key ends in the engine.
   */
  @Key(on = "Agent", writers = "tenant client admin", readers = "operator admin", format = "text")
  public static final String DELETE_BACKUP_PREFIX = "mandala.network/delete-backup-";

  /**
   * A new value gives a database a new password, and restarts it and the agent. The key ends in the
   * engine.
   */
  @Key(on = "Agent", writers = "tenant client admin", readers = "operator admin", format = "text")
  public static final String ROTATE_PREFIX = "mandala.network/rotate-";

  /**
   * It marks the last database request that has started, so that it does not run twice. The key
   * ends in the request's key, as in {@code started-restore-mysql}.
   */
  @Key(on = "Agent", writers = "operator", readers = "operator", format = "hash")
  public static final String STARTED_PREFIX = "mandala.network/started-";

  /**
   * How far the application's move has come. The words are the phase ({@code copying}, {@code
   * stopped} or {@code moved}), the IDs of the move and of its last attempt, and the destination's
   * project and URL.
   */
  @Key(on = "Agent", writers = "client", readers = "client", format = "text")
  public static final String MOVE = "mandala.network/move";

  /**
   * A move has stopped the agent, so it counts as suspended whatever its spec says. The value is
   * what it was before, {@code running} or {@code suspended}, a space, and the destination's URL.
   */
  @Key(on = "Agent", writers = "client", readers = "operator client", format = "text")
  public static final String STOPPED_BY_MOVE = "mandala.network/stopped-by-move";

  /**
   * It asks for a one-off pod. The key ends in the request's ID. The value is {@code release},
   * {@code volume} or an engine, a space, and the epoch second at which the request expires.
   */
  @Key(on = "Agent", writers = "client admin", readers = "operator client", format = "text")
  public static final String ONE_OFF_PREFIX = "one-off.mandala.network/";

  /**
   * An import loads the agent's data. Until it is removed, the databases run and the volume exists,
   * but no release starts. Its earlier releases stop, and are forgotten.
   */
  @Key(on = "Agent", writers = "client", readers = "operator client", format = "true")
  public static final String IMPORTING = "mandala.network/importing";

  /**
   * The ID of the archive that the agent came from, a space, and its artifact or image. If the
   * first release has that source, its release command counts as done.
   */
  @Key(on = "Agent", writers = "client", readers = "operator client", format = "text")
  public static final String IMPORTED = "mandala.network/imported";

  /**
   * When the bridge exports the application to the tenant's bucket, and how that went. The keys are
   * in the Secret {@code mandala-exports}.
   */
  @Key(on = "Agent", writers = "client", readers = "operator client", format = "JSON")
  public static final String EXPORT_SCHEDULE = "mandala.network/export-schedule";

  /**
   * A new value asks for the present usage. The answer is the ConfigMap {@code AGENT-metrics},
   * whose key {@code request} repeats the value.
   */
  @Key(on = "Agent", writers = "client", readers = "operator", format = "number")
  public static final String MEASURE = "mandala.network/measure";

  /** A new value asks for the recent usage. The key ends in the number of minutes to cover. */
  @Key(on = "Agent", writers = "client", readers = "operator", format = "number")
  public static final String SERIES_PREFIX = "mandala.network/series-";

  /**
   * A new value asks how the serving release's plain variables differ from the spec's. The answer
   * is a JSON object in the ConfigMap {@code AGENT-metrics}. It has the release's values, true for
   * a secret that only it has, and null for each variable that the release lacks.
   */
  @Key(on = "Agent", writers = "client", readers = "operator", format = "time")
  public static final String COMPARE_VARIABLES = "mandala.network/compare-variables";

  /**
   * The project's ID and its label in host names, the main one first. Because of the ID, a Project
   * that is made from a copy of the manifest does not inherit the label.
   */
  @Key(on = "Project", writers = "client", readers = "operator client admin", format = "words")
  public static final String ADDRESSES = "mandala.network/addresses";

  /** The names that members were given, who let each in, and the invitation links. */
  @Key(on = "Project", writers = "client admin", readers = "client", format = "JSON")
  public static final String MEMBERS = "mandala.network/members";

  /**
   * The balance that the project needs before it starts. The bridge sets it, and may not change it
   * later.
   */
  @Key(
      on = "Project",
      writers = "client provider",
      readers = "operator client chart",
      format = "number")
  public static final String FIRST_DEPOSIT_SATOSHIS = "mandala.network/first-deposit-satoshis";

  /**
   * It asks the operator to delete the project's unused models and spore bundles. The operator
   * removes it when they are gone.
   */
  @Key(on = "Project", writers = "client", readers = "operator client", format = "time")
  public static final String PRUNE = "mandala.network/prune";

  /**
   * With the Project's UID, it reopens the closed account of the same ID. Because of the UID, a
   * copy of the Project in a backup reopens nothing.
   */
  @Key(on = "Project", writers = "provider", readers = "operator", format = "text")
  public static final String REOPEN_ACCOUNT = "mandala.network/reopen-account";

  /** When a restore started the installation. The project's periods run from then. */
  @Key(on = "Project", writers = "admin", readers = "operator client", format = "time")
  public static final String RESTORED_AT = "mandala.network/restored-at";

  /** How far the import from an older system is: {@code started} or {@code complete}. */
  @Key(on = "Project", writers = "admin", readers = "admin", format = "word")
  public static final String IMPORT = "mandala.network/import";

  /** The last sign that the {@code mandala doctor} that made the project still runs. */
  @Key(on = "Project", writers = "admin", readers = "admin", format = "time")
  public static final String DOCTOR_HEARTBEAT = "mandala.network/doctor-heartbeat";

  /** The project exists only to prove that reconciling works. */
  @Key(on = "Project", writers = "operator", readers = "operator", format = "true")
  public static final String CANARY = "mandala.network/canary";

  /**
   * It asks the operator to copy a finished job's output and receipt to the registry, and becomes
   * {@code done}. {@code KEY@ANYTHING} asks for a part of a session instead, also while it runs.
   */
  @Key(
      on = "InferenceJob",
      writers = "client operator",
      readers = "operator client",
      format = "text")
  public static final String EXPORT = "mandala.network/export";

  /** The offer of the open network that the market accepted with this job. */
  @Key(on = "InferenceJob", writers = "market", readers = "market", format = "JSON")
  public static final String ORDER = "mandala.network/order";

  /** The HMAC of {@code order}, which proves that the market wrote it. */
  @Key(on = "InferenceJob", writers = "market", readers = "market", format = "hash")
  public static final String ORDER_MAC = "mandala.network/order-mac";

  /** The market has published the job's receipts to the open network. */
  @Key(on = "InferenceJob", writers = "market", readers = "market", format = "true")
  public static final String PUBLISHED = "mandala.network/published";

  private ResourceAnnotations() {}
}
