package network.mandala.crds.metadata;

/** The keys of annotations on the built-in objects of Kubernetes, such as Secrets and pods. */
public final class ObjectAnnotations {
  /** The chart puts this annotation on the Secrets that it generates. */
  public static final String OVERRIDE_VALUE = "mandala.network/override-value";

  /** On the installation's namespace. */
  public static final String INSTALLED = "mandala.network/installed";

  /** The last step that was written, from 1. Absent unless a rotation is unfinished. */
  public static final String ROTATION_STEP = "mandala.network/rotation-step";

  public static final String ROTATED_AT = "mandala.network/rotated-at";

  /** In the values that cluster/k3s/traefik.yaml has. */
  public static final String SETTINGS = "mandala.network/settings";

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

  /** When its agent stopped using it (RFC 3339). */
  public static final String REMOVED_AT = "mandala.network/removed-at";

  /** When the operator deletes it (RFC 3339). Absent with {@code retain: keep}. */
  public static final String KEPT_UNTIL = "mandala.network/kept-until";

  /** The UID of the Agent that gets it back by declaring it again. */
  public static final String RETURNS_TO = "mandala.network/returns-to";

  /** The restored claim that took its place. */
  public static final String REPLACED_BY = "mandala.network/replaced-by";

  /** The time of the removal that its last restore has undone. */
  public static final String RESTORED_FROM = "mandala.network/restored-from";

  /** Its part of the Agent's spec, as JSON. */
  public static final String DEFINITION = "mandala.network/definition";

  /** The last status of its database, as JSON. */
  public static final String DATABASE_STATUS = "mandala.network/database-status";

  /** Its first UID, which identifies its data also after a restore of the installation. */
  public static final String DATA_ID = "mandala.network/data-id";

  /** The major version of its PostgreSQL data. */
  public static final String DATABASE_VERSION = "mandala.network/database-version";

  /** Why it could not grow. */
  public static final String GROWTH_FAILURE = "mandala.network/growth-failure";

  /** On the claim of a database's data: why the claim for its backups could not be created. */
  public static final String BACKUPS_REFUSAL = "mandala.network/backups-refusal";

  /** Set if the volume was restored as a dump, which is imported before its server starts. */
  public static final String IMPORT_DUMP = "mandala.network/import-dump";

  /** What a volume that is a folder of a node holds, in MiB. Written on that node. */
  public static final String USED_MIB = "mandala.network/used-mib";

  /** The only annotation that tenants may write: {@link #RESTORE} or {@link #PURGE}. */
  public static final String REQUEST = "mandala.network/request";

  /** Annotation of the Secret: which one has user and password. */
  public static final String CREDENTIALS = "mandala.network/credentials";

  /** Annotation: when the object's controller was last made to retry (RFC 3339). */
  public static final String TOUCHED = "mandala.network/touched";

  /** Annotation: the Job whose log it is. */
  public static final String BUILD = "mandala.network/build";

  /** Annotation of the Secret and of the pods that read it: the key's ID in the ledger. */
  public static final String MODEL_KEY = "mandala.network/model-key";

  /** Pod annotation: the value of {@code spec.restartedAt} at creation. */
  public static final String RESTARTED_AT = "mandala.network/restarted-at";

  /** Annotation: the artifact that the image was built from. */
  public static final String SOURCE = "mandala.network/source";

  /** Annotation: the key of the build that made the image. */
  public static final String BUILD_KEY = "mandala.network/build-key";

  /** The pod annotation for {@link #passwords}. */
  public static final String PASSWORDS = "mandala.network/passwords";

  /** The pod annotation for {@link #version}. */
  public static final String EGRESS_VERSION = "mandala.network/egress-version";

  /** Pod annotation with the agent's URL, which the web server publishes. */
  public static final String SITE = "mandala.network/site";

  /** Annotation: when the grant expires (RFC 3339). */
  public static final String EXPIRES = "mandala.network/expires";

  public static final String CERTIFICATE_HOST = "mandala.network/certificate-host";

  public static final String CERTIFICATE_EXPIRES = "mandala.network/certificate-expires";

  public static final String CERTIFICATE_RENEW = "mandala.network/certificate-renew";

  public static final String ACME_HOST = "mandala.network/acme-host";

  public static final String ACME_ORDER = "mandala.network/acme-order";

  public static final String ACME_FAILURES = "mandala.network/acme-failures";

  public static final String ACME_AWAY = "mandala.network/acme-away";

  public static final String ACME_MESSAGE = "mandala.network/acme-message";

  public static final String ACME_RETRY_AT = "mandala.network/acme-retry-at";

  /** Annotation: the rotation request that created this Secret. */
  public static final String ROTATION = "mandala.network/rotation";

  /** Pod annotation: a new value restarts the server with the restored data. */
  public static final String RESTORED = "mandala.network/restored";

  /** Annotation: hash of what we last applied; see {@link Children}. */
  public static final String DESIRED_HASH = "mandala.network/desired-hash";

  /** Annotation of a claim or Secret that is kept after its removal. */
  public static final String RETAIN = "mandala.network/retain";

  /**
   * Annotation of a desired child that is not updated, but may be deleted and created again. Such a
   * Secret must not be immutable: the kubelet would stop watching it, and give new pods the old
   * value for as long as any pod on the node uses that name.
   */
  public static final String CREATE_ONCE = "mandala.network/create-once";

  public static final String IMAGE = "mandala.network/image";

  public static final String IMAGE_ORIGIN = "mandala.network/image-origin";

  public static final String MODEL_BYTES = "mandala.network/model-bytes";

  /** Annotation: when the release was launched (RFC 3339). */
  public static final String LAUNCHED_AT = "mandala.network/launched-at";

  /** Annotation: why the rollout failed. */
  public static final String FAILURE = "mandala.network/failure";

  /** Annotation: the Spore generation that failed. A new generation retries. */
  public static final String FAILED_GENERATION = "mandala.network/failed-generation";

  /** Annotation: the spec's bundle reference. */
  public static final String BUNDLE = "mandala.network/bundle";

  /** Annotation: when it last changed color (RFC 3339). */
  public static final String SWITCHED_AT = "mandala.network/switched-at";

  public static final String SECRET_ROTATION = "mandala.network/%s-rotation";

  public static final String COMPATIBILITY_LEVEL = "mandala.network/compatibility-level";

  public static final String OFFLINE_RENDERING = "mandala.network/offline-rendering";

  public static final String ROTATABLE = "mandala.network/rotatable";

  public static final String CA = "mandala.network/ca";

  public static final String NODE_KEY = "mandala.network/node-key";

  public static final String PLACEHOLDER_PREFIX = "mandala.network/placeholder-";

  private ObjectAnnotations() {}
}
