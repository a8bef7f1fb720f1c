package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The backups that one owner makes of a volume or database. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupStatus(
    @Required
        @Size(max = 20)
        @JsonPropertyDescription(
            "storage, postgres, mysql, mongo or redis, or export for the scheduled exports.")
        String name,
    @Required @JsonPropertyDescription("Who makes and restores them.") BackupOwner owner,
    @Size(max = 253) @JsonPropertyDescription("Claim that holds the data.") String volume,
    @Required @JsonPropertyDescription("Whether they keep to their schedule.") BackupState state,
    @Size(max = 40)
        @JsonPropertyDescription("Time of the newest good backup. Unset: there is none.")
        String newestAt,
    @Size(max = 100)
        @JsonPropertyDescription(
            "The tenant's cron expression in UTC, the time between exports, or the greatest age that the provider allows, such as 30h.")
        String schedule,
    @Size(max = 40)
        @JsonPropertyDescription("Since when that schedule has applied without a break.")
        String scheduledSince,
    @Size(max = 4096) @JsonPropertyDescription("What is wrong or missing, and what to do.")
        String message) {}
