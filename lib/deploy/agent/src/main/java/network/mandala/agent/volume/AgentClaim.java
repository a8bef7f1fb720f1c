package network.mandala.agent.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.agent.PodLabels;

/**
 * A claim of an agent, with its state in annotations. Claims cannot be renamed, so while a removed
 * {@code shop-data} is kept, its successor is {@code shop-data.2}.
 */
public record AgentClaim(PersistentVolumeClaim claim) {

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
  public static final String VERSION = "mandala.network/database-version";

  /** Why it could not grow. */
  public static final String GROWTH_FAILURE = "mandala.network/growth-failure";

  /** On the claim of a database's data: why the claim for its backups could not be created. */
  public static final String BACKUPS_REFUSAL = "mandala.network/backups-refusal";

  /** Set if the volume was restored as a dump, which is imported before its server starts. */
  public static final String IMPORT = "mandala.network/import-dump";

  /** What a volume that is a folder of a node holds, in MiB. Written on that node. */
  public static final String USED_MIB = "mandala.network/used-mib";

  /** The only annotation that tenants may write: {@link #RESTORE} or {@link #PURGE}. */
  public static final String REQUEST = "mandala.network/request";

  public static final String RESTORE = "restore";
  public static final String PURGE = "purge";

  /** On an Agent: the UIDs of the claims that a push dropped on purpose. */
  public static final String DISCARDED = "mandala.network/discarded-claims";

  /** Begins the part of an Agent's Ready message that is about its volumes. */
  public static final String NOTE = " Note: ";

  private static final Pattern SUCCESSOR_NUMBER = Pattern.compile("\\.[0-9]+$");

  public static List<AgentClaim> load(KubernetesClient client, String namespace) {
    return client
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .withLabel(PodLabels.AGENT)
        .list()
        .getItems()
        .stream()
        .filter(claim -> !claim.isMarkedForDeletion())
        .map(AgentClaim::new)
        .toList();
  }

  public String name() {
    return claim.getMetadata().getName();
  }

  /** The name without its number. */
  public String baseName() {
    return SUCCESSOR_NUMBER.matcher(name()).replaceFirst("");
  }

  public String dataId() {
    return annotation(DATA_ID).orElse(claim.getMetadata().getUid());
  }

  public String agent() {
    return claim.getMetadata().getLabels().get(PodLabels.AGENT);
  }

  public DataPart part() {
    var engine = claim.getMetadata().getLabels().get(PodLabels.DATABASE);
    return Stream.of(DataPart.values())
        .filter(part -> part.word().equals(engine))
        .findFirst()
        .orElse(DataPart.STORAGE);
  }

  public boolean holdsBackups() {
    return baseName().endsWith("-backups");
  }

  public Quantity size() {
    return claim.getSpec().getResources().getRequests().get("storage");
  }

  public boolean isUnbound() {
    return claim.getStatus() != null && "Pending".equals(claim.getStatus().getPhase());
  }

  public boolean isRemoved() {
    return annotation(REMOVED_AT).isPresent();
  }

  public boolean isRequested(String request) {
    return isRemoved() && annotation(REQUEST).filter(request::equals).isPresent();
  }

  public Instant removedAt() {
    return time(REMOVED_AT).orElse(Instant.EPOCH);
  }

  public Optional<Instant> restoredFrom() {
    return time(RESTORED_FROM);
  }

  public Optional<Instant> keptUntil() {
    return time(KEPT_UNTIL);
  }

  public Optional<String> annotation(String key) {
    return Optional.ofNullable(claim.getMetadata().getAnnotations()).map(all -> all.get(key));
  }

  private Optional<Instant> time(String key) {
    try {
      return annotation(key).map(Instant::parse);
    } catch (DateTimeParseException _) {
      // A mistyped date keeps the data.
      return Optional.empty();
    }
  }
}
