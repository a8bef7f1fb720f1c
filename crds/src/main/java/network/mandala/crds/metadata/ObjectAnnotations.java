package network.mandala.crds.metadata;

/** The keys of annotations on the built-in objects of Kubernetes, such as Secrets and pods. */
public final class ObjectAnnotations {
  /** What the operator last applied, so that it notices when it desires something else. */
  @Key(on = "Any", writers = "operator", readers = "operator", format = "hash")
  public static final String DESIRED_HASH = "mandala.network/desired-hash";

  /**
   * A claim with it gets no {@code kept-until} when it is removed, and any agent of the same name
   * gets it back. A Secret with it gets no owner, so it outlives its Agent, but the Secret of a
   * file is still deleted once the file leaves the spec.
   */
  @Key(
      on = "Claim Secret",
      writers = "operator client",
      readers = "operator client",
      format = "true")
  public static final String RETAIN = "mandala.network/retain";

  /**
   * The Secret is not updated, but may be deleted and created again. It must not be immutable: the
   * kubelet would stop watching it, and give new pods the old value for as long as any pod on the
   * node uses that name.
   */
  @Key(on = "Secret", writers = "operator client", readers = "operator", format = "true")
  public static final String CREATE_ONCE = "mandala.network/create-once";

  /** The host names that lead to the agent. */
  @Key(on = "Lease", writers = "operator", readers = "activator", format = "words")
  public static final String HOSTS = "mandala.network/hosts";

  /** The agent keeps its pods without requests. Otherwise it may sleep. */
  @Key(on = "Lease", writers = "operator", readers = "activator", format = "true")
  public static final String STAYS_AWAKE = "mandala.network/stays-awake";

  /**
   * The agent is going to sleep, so pods that look ready may be ending. The operator writes this
   * first, and ends the pods only if no request was reported before that.
   */
  @Key(on = "Lease", writers = "operator", readers = "activator operator", format = "true")
  public static final String ASLEEP = "mandala.network/asleep";

  /** The agent has failed lately. While no pod is ready, the activator answers 503 at once. */
  @Key(on = "Lease", writers = "operator", readers = "activator", format = "true")
  public static final String DOWN = "mandala.network/down";

  /** The requests of one visitor go to one pod. */
  @Key(on = "Lease", writers = "operator", readers = "activator", format = "true")
  public static final String SESSION_AFFINITY = "mandala.network/session-affinity";

  /**
   * Who may call the agent, and at which price. Only the access proxy serves such an agent. Without
   * it, anybody may call for free.
   */
  @Key(on = "Lease", writers = "operator", readers = "activator operator", format = "JSON")
  public static final String ACCESS = "mandala.network/access";

  /** When the agent stopped needing the access proxy. It stays while the routes follow. */
  @Key(on = "Lease", writers = "operator", readers = "operator", format = "time")
  public static final String ACCESS_ENDED = "mandala.network/access-ended";

  /** The project whose balance is used up. The agent is not woken, and each request gets a 402. */
  @Key(on = "Lease", writers = "operator", readers = "activator operator", format = "name")
  public static final String UNPAID = "mandala.network/unpaid";

  /** The cause of {@code unpaid} is the daily spending limit. */
  @Key(on = "Lease", writers = "operator", readers = "activator", format = "true")
  public static final String LIMIT_REACHED = "mandala.network/limit-reached";

  /** The cause of {@code unpaid} is the provider's block, so each request gets a 403. */
  @Key(on = "Lease", writers = "operator", readers = "activator", format = "true")
  public static final String BLOCKED = "mandala.network/blocked";

  /** Where the owner of an unpaid project can top it up, if there is such a page. */
  @Key(on = "Lease", writers = "operator", readers = "activator", format = "URL")
  public static final String TOP_UP_URL = "mandala.network/top-up-url";

  /** What the provider says about topping up an unpaid project, if anything. */
  @Key(on = "Lease", writers = "operator", readers = "activator", format = "text")
  public static final String TOP_UP_TEXT = "mandala.network/top-up-text";

  /** The deposit address of an unpaid project, if it has one. */
  @Key(on = "Lease", writers = "operator", readers = "activator", format = "text")
  public static final String TOP_UP_ADDRESS = "mandala.network/top-up-address";

  /** The bridge that belongs to {@code top-up-address}. */
  @Key(on = "Lease", writers = "operator", readers = "activator", format = "URL")
  public static final String TOP_UP_BRIDGE = "mandala.network/top-up-bridge";

  /** When its agent stopped using it. */
  @Key(on = "Claim", writers = "operator", readers = "operator client admin chart", format = "time")
  public static final String REMOVED_AT = "mandala.network/removed-at";

  /** When the operator deletes the removed claim. It is absent with {@code retain: keep}. */
  @Key(on = "Claim", writers = "operator admin", readers = "operator client admin", format = "time")
  public static final String KEPT_UNTIL = "mandala.network/kept-until";

  /** The UID of the Agent that gets the removed claim back by declaring it again. */
  @Key(on = "Claim", writers = "operator admin", readers = "operator admin", format = "text")
  public static final String RETURNS_TO = "mandala.network/returns-to";

  /** The restored claim that took its place. */
  @Key(on = "Claim", writers = "operator", readers = "operator client", format = "name")
  public static final String REPLACED_BY = "mandala.network/replaced-by";

  /**
   * It asks to {@code restore} or {@code purge} a removed claim. It is the only annotation of a
   * claim that tenants may change.
   */
  @Key(on = "Claim", writers = "tenant client", readers = "operator client chart", format = "word")
  public static final String REQUEST = "mandala.network/request";

  /** The {@code removed-at} that the claim had before it was last restored. */
  @Key(on = "Claim", writers = "operator", readers = "client", format = "time")
  public static final String RESTORED_FROM = "mandala.network/restored-from";

  /** Its part of the Agent's spec, which a restore declares again. */
  @Key(on = "Claim", writers = "operator", readers = "client", format = "JSON")
  public static final String DEFINITION = "mandala.network/definition";

  /** The last status of its database before the removal. */
  @Key(on = "Claim", writers = "operator", readers = "operator", format = "JSON")
  public static final String DATABASE_STATUS = "mandala.network/database-status";

  /** Its first UID, which identifies its data also after a restore of the installation. */
  @Key(on = "Claim", writers = "operator admin", readers = "operator admin", format = "text")
  public static final String DATA_ID = "mandala.network/data-id";

  /** The major version of its PostgreSQL data. */
  @Key(on = "Claim", writers = "operator", readers = "operator client", format = "number")
  public static final String DATABASE_VERSION = "mandala.network/database-version";

  /** Why it could not grow. */
  @Key(on = "Claim", writers = "operator", readers = "operator", format = "text")
  public static final String GROWTH_FAILURE = "mandala.network/growth-failure";

  /** Why the claim for the backups of this database could not be created. */
  @Key(on = "Claim", writers = "operator", readers = "operator", format = "text")
  public static final String BACKUPS_REFUSAL = "mandala.network/backups-refusal";

  /** The volume was restored as a dump, which is imported before its server starts. */
  @Key(on = "Claim", writers = "admin", readers = "operator", format = "true")
  public static final String IMPORT_DUMP = "mandala.network/import-dump";

  /**
   * When the newest good copy of the volume in a scheduled backup of the installation was begun.
   */
  @Key(on = "Claim", writers = "admin", readers = "operator chart", format = "time")
  public static final String BACKED_UP_AT = "mandala.network/backed-up-at";

  /**
   * Why the last backup of the installation has no good copy of the volume, or which files its copy
   * lacks. It continues a sentence that begins with the volume, and has at most 1,000 characters.
   */
  @Key(on = "Claim", writers = "admin", readers = "operator chart", format = "text")
  public static final String BACKUP_PROBLEM = "mandala.network/copy-problem";

  /** The MiB in use, if the volume is a folder on a node. That node measures it. */
  @Key(on = "Claim", writers = "script", readers = "operator script", format = "number")
  public static final String USED_MIB = "mandala.network/used-mib";

  /** The folder could not be read in time, so it may hold more than its last figure. */
  @Key(on = "Claim", writers = "script", readers = "operator script", format = "true")
  public static final String PARTLY_MEASURED = "mandala.network/partly-measured";

  /**
   * The size and the free MiB of the disk that holds its local volumes, and when they were read.
   */
  @Key(on = "Node", writers = "script", readers = "operator", format = "JSON")
  public static final String DISK = "mandala.network/disk";

  /** The artifact that the image of an agent's release was built from. */
  @Key(
      on = "ControllerRevision",
      writers = "operator admin",
      readers = "operator client",
      format = "text")
  public static final String SOURCE = "mandala.network/source";

  /** The key of the build that made the image of an agent's release. */
  @Key(on = "ControllerRevision", writers = "operator", readers = "operator", format = "text")
  public static final String BUILD_KEY = "mandala.network/build-key";

  /** The bundle of a spore's release, as the spec names it. */
  @Key(on = "ControllerRevision", writers = "operator admin", readers = "operator", format = "text")
  public static final String BUNDLE = "mandala.network/bundle";

  /**
   * When the operator last changed the object to make Kubernetes retry pods that the quota had
   * refused.
   */
  @Key(on = "Deployment StatefulSet", writers = "operator", readers = "operator", format = "time")
  public static final String TOUCHED = "mandala.network/touched";

  /** When the release of a spore was launched. */
  @Key(on = "Deployment", writers = "operator", readers = "operator", format = "time")
  public static final String LAUNCHED_AT = "mandala.network/launched-at";

  /** Why the rollout of a spore failed. */
  @Key(on = "Deployment", writers = "operator", readers = "operator", format = "text")
  public static final String FAILURE = "mandala.network/failure";

  /** The generation of the Spore whose rollout failed. A new generation retries. */
  @Key(on = "Deployment", writers = "operator", readers = "operator", format = "number")
  public static final String FAILED_GENERATION = "mandala.network/failed-generation";

  /** The image of a runner, with its model if one was added. */
  @Key(on = "Deployment", writers = "operator", readers = "operator", format = "text")
  public static final String IMAGE = "mandala.network/image";

  /** A hash of the inputs of a runner's image, or the image itself if no model was added. */
  @Key(on = "Deployment", writers = "operator", readers = "operator", format = "text")
  public static final String IMAGE_ORIGIN = "mandala.network/image-origin";

  /** The upper bound of the size of a runner's model, or 0 if it is unknown. */
  @Key(on = "Deployment", writers = "operator", readers = "operator", format = "number")
  public static final String MODEL_BYTES = "mandala.network/model-bytes";

  /** When the Service of a spore last changed its color. */
  @Key(on = "Service", writers = "operator", readers = "operator", format = "time")
  public static final String SWITCHED_AT = "mandala.network/switched-at";

  /** The Agent's {@code spec.restartedAt} when the pod or the scheduled run was created. */
  @Key(on = "Job Pod", writers = "operator", readers = "operator", format = "text")
  public static final String RESTARTED_AT = "mandala.network/restarted-at";

  /** It changes, and so restarts the agent, when a database has started with a new password. */
  @Key(on = "Pod", writers = "operator", readers = "operator", format = "list")
  public static final String PASSWORDS = "mandala.network/passwords";

  /** The ledger's ID of the API key with which an agent calls models. */
  @Key(on = "Pod Secret", writers = "operator", readers = "operator", format = "text")
  public static final String MODEL_KEY = "mandala.network/model-key";

  /** The daily budget in satoshis that the ledger has for an agent's model API key; 0 is none. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "text")
  public static final String MODEL_BUDGET = "mandala.network/model-budget";

  /** The request that made a database's password. A new value restarts the server. */
  @Key(on = "Pod Secret", writers = "operator", readers = "operator", format = "text")
  public static final String ROTATION = "mandala.network/rotation";

  /** The last restore that needed a restart. A new value restarts the database's server. */
  @Key(on = "Pod", writers = "operator", readers = "operator", format = "text")
  public static final String RESTORED = "mandala.network/restored";

  /** The hosts and secrets that an egress proxy runs with. */
  @Key(on = "Pod", writers = "operator", readers = "operator", format = "hash")
  public static final String EGRESS_VERSION = "mandala.network/egress-version";

  /**
   * The text that a file holds in place of a hidden secret. The key ends in a hash of the secret's
   * name.
   */
  @Key(on = "Pod", writers = "operator", readers = "Kubernetes", format = "text")
  public static final String PLACEHOLDER_PREFIX = "mandala.network/placeholder-";

  /** The agent's URL, which the web server of its frontend publishes. */
  @Key(on = "Pod", writers = "operator", readers = "Kubernetes", format = "URL")
  public static final String SITE = "mandala.network/site";

  /** A component's configuration. A new value restarts the component. */
  @Key(on = "Pod", writers = "chart", readers = "Kubernetes", format = "hash")
  public static final String CONFIG_CHECKSUM = "mandala.network/config-checksum";

  /** The value {@code trust.bundle}. A new value restarts the operator. */
  @Key(on = "Pod", writers = "chart", readers = "Kubernetes", format = "hash")
  public static final String TRUST_CHECKSUM = "mandala.network/trust-checksum";

  /** The value {@code tls.acme.caBundle}. A new value restarts the operator. */
  @Key(on = "Pod", writers = "chart", readers = "Kubernetes", format = "hash")
  public static final String ACME_CHECKSUM = "mandala.network/acme-checksum";

  /** A new value restarts a component that reads the rotated Secret, whose name begins the key. */
  @Key(on = "Pod", writers = "admin", readers = "Kubernetes", format = "text")
  public static final String SECRET_ROTATION = "mandala.network/%s-rotation";

  /** The settings that Mandala gave to Traefik on a K3s server. */
  @Key(on = "Pod", writers = "script", readers = "script admin", format = "hash")
  public static final String SETTINGS = "mandala.network/settings";

  /** The Job whose build log the ConfigMap keeps. */
  @Key(on = "ConfigMap", writers = "operator", readers = "", format = "name")
  public static final String BUILD = "mandala.network/build";

  /** When the grant of a build expires. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "time")
  public static final String EXPIRES = "mandala.network/expires";

  /** The host that a certificate is for. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "text")
  public static final String CERTIFICATE_HOST = "mandala.network/certificate-host";

  /** When a certificate expires. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "time")
  public static final String CERTIFICATE_EXPIRES = "mandala.network/certificate-expires";

  /** When a certificate is due for renewal. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "time")
  public static final String CERTIFICATE_RENEW = "mandala.network/certificate-renew";

  /** The host that a certificate is being ordered for. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "text")
  public static final String ACME_HOST = "mandala.network/acme-host";

  /** The account of another provider, whose challenges for a shared domain this route answers. */
  @Key(on = "Ingress", writers = "operator", readers = "operator", format = "text")
  public static final String ACME_SHARED_WITH = "mandala.network/acme-shared-with";

  /** The order at the certificate authority. It is empty until the order is created. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "URL")
  public static final String ACME_ORDER = "mandala.network/acme-order";

  /** How often in a row the order has failed. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "number")
  public static final String ACME_FAILURES = "mandala.network/acme-failures";

  /** Whether the order's last failure was an outage of the authority: true or false. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "word")
  public static final String ACME_AWAY = "mandala.network/acme-away";

  /** The message of the order's last failure, if any. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "text")
  public static final String ACME_MESSAGE = "mandala.network/acme-message";

  /** When the order is tried next. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "time")
  public static final String ACME_RETRY_AT = "mandala.network/acme-retry-at";

  /** Whether sharing the domain can no longer shorten the order's backoff: true or false. */
  @Key(on = "Secret", writers = "operator", readers = "operator", format = "word")
  public static final String ACME_BACKOFF_FIXED = "mandala.network/acme-backoff-fixed";

  /** The chart generated this key, and the named chart value replaces it with your own. */
  @Key(on = "Secret", writers = "chart", readers = "admin chart", format = "text")
  public static final String OVERRIDE_VALUE = "mandala.network/override-value";

  /** The installed release can use this key after a rotation. */
  @Key(on = "Secret", writers = "chart", readers = "admin", format = "true")
  public static final String ROTATABLE = "mandala.network/rotatable";

  /** A random value: the chart made the key without seeing the cluster, as under Argo CD. */
  @Key(on = "Secret", writers = "chart", readers = "admin chart", format = "text")
  public static final String OFFLINE_RENDERING = "mandala.network/offline-rendering";

  /** The last step that an unfinished rotation of the key has written, counted from 1. */
  @Key(on = "Secret", writers = "admin", readers = "admin", format = "number")
  public static final String ROTATION_STEP = "mandala.network/rotation-step";

  /** When a rotation last wrote the key. */
  @Key(on = "Secret", writers = "admin", readers = "admin", format = "time")
  public static final String ROTATED_AT = "mandala.network/rotated-at";

  /** On {@code mandala-ledger}, the Secret with the database's user and password. */
  @Key(on = "Secret", writers = "chart", readers = "admin client", format = "name")
  public static final String CREDENTIALS = "mandala.network/credentials";

  /** On {@code mandala-ledger}, the Secret with the database's certificate authority. */
  @Key(on = "Secret", writers = "chart", readers = "admin client", format = "name")
  public static final String CA = "mandala.network/ca";

  /** On {@code mandala-ledger}, the Secret with the installation's key. */
  @Key(on = "Secret", writers = "chart", readers = "admin client", format = "name")
  public static final String NODE_KEY = "mandala.network/node-key";

  /**
   * The digest of the last installation that completed. While it matches, {@code up} skips Helm.
   */
  @Key(on = "Namespace", writers = "admin", readers = "admin", format = "hash")
  public static final String INSTALLED = "mandala.network/installed";

  /** The number of the release. The installation refuses a chart with a lower one. */
  @Key(on = "Chart", writers = "chart", readers = "chart admin", format = "number")
  public static final String COMPATIBILITY_LEVEL = "mandala.network/compatibility-level";

  private ObjectAnnotations() {}
}
