package network.mandala.bridge.v2;

import java.time.InstantSource;
import java.time.YearMonth;
import network.mandala.bridge.route.Call;
import network.mandala.ledger.Ledger;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.StatementViews;

/** The provider's monthly statement of all projects. */
public record StatementResource(Ledger ledger, InstantSource clock) {
  public Reply get(Call call) {
    var now = clock.instant();
    var in = new Parameters(call.search());
    YearMonth month = null;
    try {
      month = StatementViews.month(in.text("month").orElse(null), now);
    } catch (TenantError e) {
      in.wrong("month", e.getMessage().replaceFirst("^month ", ""));
    }
    in.failIfAnythingIsWrong();
    return Reply.ok(StatementViews.of(ledger.statements().ofInstallation(month), now));
  }
}
