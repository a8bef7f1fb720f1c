package network.mandala.tenant.service;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.tenant.api.Statements;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.HistoryView;
import network.mandala.tenant.api.view.StatementView;

/** Sums up a project's part of the ledger. */
record StatementService(Scope scope) implements Statements {
  private static final int DEFAULT_DAYS = 30;
  private static final int MAX_DAYS = 400;
  private static final int MAX_HOURLY_DAYS = 2;

  @Override
  public StatementView statement(String month) {
    var now = scope.clock().instant();
    var wanted = StatementViews.month(month, now);
    return StatementViews.of(
        scope.installation().ledger().statements().ofProject(projectId(), wanted), now);
  }

  @Override
  public HistoryView history(Integer days) {
    int wanted = Objects.requireNonNullElse(days, DEFAULT_DAYS);
    TenantError.require(wanted >= 1 && wanted <= MAX_DAYS, "days must be from 1 to " + MAX_DAYS);
    var unit = wanted <= MAX_HOURLY_DAYS ? ChronoUnit.HOURS : ChronoUnit.DAYS;
    int steps = (int) Duration.ofDays(wanted).dividedBy(unit.getDuration());
    return new HistoryView(
        unit.getDuration().toSeconds(),
        scope.installation().ledger().statements().history(projectId(), unit, steps).stream()
            .map(
                step ->
                    new HistoryView.Point(
                        step.start().toString(),
                        step.balanceSatoshis(),
                        step.movement().added(),
                        step.movement().charged()))
            .toList());
  }

  /** The bridge has seen the Project, so a missing account is a new one, which has only zeros. */
  private String projectId() {
    return scope.isBridged()
        ? scope.installation().account(scope.project()).map(LedgerProject::projectId).orElse("")
        : scope.account().projectId();
  }
}
