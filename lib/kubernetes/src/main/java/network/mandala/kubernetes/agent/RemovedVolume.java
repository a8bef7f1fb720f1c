package network.mandala.kubernetes.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;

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
    String request) {

  static RemovedVolume of(AgentClaim claim) {
    var content = claim.part() == DataPart.STORAGE ? "files" : claim.part().word();
    return new RemovedVolume(
        claim.agent(),
        claim.name(),
        claim.holdsBackups() ? content + " backups" : content,
        claim.size().toString(),
        claim.removedAt().toString(),
        claim.keptUntil().map(Instant::toString).orElse(null),
        claim.annotation(AgentClaim.REQUEST).orElse(null));
  }
}
