package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * A removed volume, as tenants see it.
 *
 * @param keptUntil null if it stays until it is purged
 * @param request restore or purge, until the operator has done it; otherwise null
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RemovedVolume(
    String agent,
    String name,
    String content,
    String size,
    String removedAt,
    String keptUntil,
    String request) {}
