package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import network.mandala.tenant.api.schema.DateTime;
import network.mandala.tenant.api.schema.Omittable;

/** A removed volume, as tenants see it. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RemovedVolume(
    @JsonPropertyDescription("The agent that had it.") String agent,
    String name,
    @JsonPropertyDescription("files, a database, or its backups.") String content,
    @JsonPropertyDescription("Such as 1Gi.") String size,
    @DateTime String removedAt,
    @Omittable("Absent if it stays until it is purged.") @DateTime String keptUntil,
    @Omittable("restore or purge, while that is pending.") String request) {}
