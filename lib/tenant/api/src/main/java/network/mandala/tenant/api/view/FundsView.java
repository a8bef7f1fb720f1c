package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * What a project has, as it is shown.
 *
 * @param grantedSatoshis the part of the balance that cannot be transferred or refunded because it
 *     was granted; null from earlier releases
 * @param burnSatoshisPerHour null: nothing was charged in the last hour
 * @param runwaySeconds null without a rate
 * @param changedAt ISO 8601
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FundsView(
    String project,
    String projectId,
    long balanceSatoshis,
    long heldSatoshis,
    Long grantedSatoshis,
    Long burnSatoshisPerHour,
    Long runwaySeconds,
    String changedAt) {

  /** Under the name that its key holder has given it. */
  public FundsView named(String name) {
    return new FundsView(
        name,
        projectId,
        balanceSatoshis,
        heldSatoshis,
        grantedSatoshis,
        burnSatoshisPerHour,
        runwaySeconds,
        changedAt);
  }
}
