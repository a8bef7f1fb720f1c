package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import network.mandala.crds.price.Estimate;

/** What an agent's pods use. A figure that the provider does not measure is absent. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AgentMetrics(
    String measuredAt,
    Long cpuMillicores,
    Long memoryBytes,
    Long requestsLastHour,
    Estimate estimate) {}
