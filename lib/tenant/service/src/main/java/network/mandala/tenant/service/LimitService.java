package network.mandala.tenant.service;

import network.mandala.ledger.limit.SpendingLimit;
import network.mandala.ledger.limit.SpendingLimits;
import network.mandala.tenant.api.Limits;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.LimitView;

/** Reads and sets a project's daily spending limit in the ledger. */
record LimitService(Scope scope) implements Limits {
  @Override
  public LimitView limit() {
    if (scope.isBridged() && scope.installation().account(scope.project()).isEmpty()) {
      return new LimitView(null, 0, false);
    }
    return view(limits().of(scope.account().projectId()));
  }

  @Override
  public LimitView setLimit(Long satoshisPerDay) {
    TenantError.require(
        satoshisPerDay == null
            || (satoshisPerDay >= 1 && satoshisPerDay <= SpendingLimit.MAX_SATOSHIS),
        "the daily limit must be from 1 to %d satoshis".formatted(SpendingLimit.MAX_SATOSHIS));
    return view(limits().set(scope.account().projectId(), satoshisPerDay));
  }

  private SpendingLimits limits() {
    return scope.installation().ledger().spendingLimits();
  }

  private static LimitView view(SpendingLimit limit) {
    return new LimitView(limit.satoshisPerDay(), limit.spentTodaySatoshis(), limit.isReached());
  }
}
