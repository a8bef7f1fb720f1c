package network.mandala.tests.e2e;

import java.util.List;
import java.util.Set;
import network.mandala.tenant.api.Billing;
import network.mandala.tenant.api.view.CallView;
import network.mandala.tenant.api.view.EntryView;

/**
 * A project's money as its tenant reads it.
 *
 * @param satoshis balance and holds as if hosting were free, so that only calls change it
 */
record CallAccount(long satoshis, long heldSatoshis, List<CallView> calls) {
  static CallAccount of(Tenant tenant) {
    try (var at = tenant.open()) {
      var project = at.project(tenant.project());
      while (true) {
        long hosting = hosting(project.billing());
        var funds = project.billing().balance();
        if (hosting == hosting(project.billing())) {
          return new CallAccount(
              funds.balanceSatoshis() + funds.heldSatoshis() - hosting,
              funds.heldSatoshis(),
              project.calls().list(null, null, 1000).calls());
        }
      }
    }
  }

  /** Negative. */
  private static long hosting(Billing billing) {
    return billing.entries(null, null, Set.of("debit"), null, 1000).stream()
        .mapToLong(EntryView::satoshis)
        .sum();
  }

  /** What has changed since, with the holds of now. */
  CallAccount since(CallAccount before) {
    return new CallAccount(
        satoshis - before.satoshis,
        heldSatoshis,
        calls.stream().filter(call -> !before.calls.contains(call)).toList());
  }
}
