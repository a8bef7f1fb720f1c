package network.mandala.agent.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import org.jspecify.annotations.Nullable;

/**
 * An application's exports to its tenant's bucket, as an annotation of its main Agent. Pure.
 *
 * @param id random, and new whenever an owner sets the schedule
 * @param url the bucket's, for people
 * @param dueAtSeconds when the next attempt may begin
 * @param newestAtSeconds when the newest good export began; null if there is none
 * @param failure why the last attempt failed; null if it did not
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ExportSchedule(
    String id,
    String url,
    int everyHours,
    int keep,
    long dueAtSeconds,
    @Nullable Long newestAtSeconds,
    @Nullable String failure) {
  /** The name of its entry in {@code status.backups}. */
  public static final String BACKUP_NAME = "export";

  public static final int MAX_HOURS = 720;
  public static final int MAX_KEPT = 1000;

  private static final int MAX_FAILURE = 1000;
  private static final Duration FIRST_RETRY = Duration.ofMinutes(5);
  private static final Duration LATER_RETRY = Duration.ofHours(1);
  private static final Set<String> PROJECT_STOPS =
      Set.of(AgentReason.PROJECT_SUSPENDED.word(), AgentReason.PROJECT_BLOCKED.word());

  /** Empty also for a malformed one, since a tenant with kubectl can write anything. */
  public static Optional<ExportSchedule> of(Agent agent) {
    var text = AgentFacts.annotation(agent, ResourceAnnotations.EXPORT_SCHEDULE);
    try {
      return Optional.ofNullable(
              text.isEmpty() ? null : Json.PLAIN.readValue(text, ExportSchedule.class))
          .filter(ExportSchedule::hasValidFields);
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }

  private boolean hasValidFields() {
    return id != null
        && url != null
        && everyHours >= 1
        && everyHours <= MAX_HOURS
        && keep >= 1
        && (newestAtSeconds == null || (newestAtSeconds >= 0 && newestAtSeconds < 1L << 36));
  }

  /** A stopped agent writes nothing, and the files of a standby must not pass for the newest. */
  public static boolean rests(Agent agent) {
    return agent.getSpec().suspend()
        || Objects.equals(agent.getSpec().scaling().replicas(), 0)
        || Optional.ofNullable(agent.getStatus())
            .flatMap(it -> StatusConditions.find(it.conditions(), AgentCondition.READY.word()))
            .filter(ready -> PROJECT_STOPS.contains(ready.getReason()))
            .isPresent();
  }

  public Optional<Instant> newest() {
    return Optional.ofNullable(newestAtSeconds).map(Instant::ofEpochSecond);
  }

  public Duration interval() {
    return Duration.ofHours(everyHours);
  }

  /** No other attempt begins before that time, and one does then if this one leaves no result. */
  public ExportSchedule claimedUntil(Instant end) {
    return with(end, newestAtSeconds, failure);
  }

  public ExportSchedule succeeded(Instant start) {
    return with(start.plus(interval()), start.getEpochSecond(), null);
  }

  public ExportSchedule failed(String why, Instant now) {
    return with(
        now.plus(failure == null ? FIRST_RETRY : LATER_RETRY),
        newestAtSeconds,
        why.substring(0, Math.min(why.length(), MAX_FAILURE)));
  }

  private ExportSchedule with(Instant due, @Nullable Long newest, @Nullable String why) {
    return new ExportSchedule(id, url, everyHours, keep, due.getEpochSecond(), newest, why);
  }

  public String annotation() {
    return Json.text(this);
  }
}
