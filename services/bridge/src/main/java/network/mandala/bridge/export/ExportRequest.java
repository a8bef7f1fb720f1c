package network.mandala.bridge.export;

import java.util.function.BooleanSupplier;
import network.mandala.tenant.api.ProjectApi;

/**
 * One export that a tenant has asked for.
 *
 * @param project acts as that tenant, whose role the caller has checked
 * @param isAllowed is asked at the start and every few seconds whether that tenant still has access
 */
public record ExportRequest(
    ProjectApi project, String agent, String passphrase, BooleanSupplier isAllowed) {
  @Override
  public String toString() {
    return "ExportRequest[%s/%s]".formatted(project.name(), agent);
  }
}
