package network.mandala.bridge.v2;

import java.util.Map;
import java.util.Optional;
import network.mandala.bridge.route.Routes;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.service.DepositViews;
import network.mandala.wallet.deposit.PaymentCheck;

/** A project's address for anyone who wants to pay, and the provider's payment check. */
public record DepositResource(Ledger ledger, PaymentCheck check) {
  private static final String CHECK = "/v2/provider/payments/check";

  public void addTo(Routes routes, V2Access access) {
    routes
        .open("GET", "/v2/projects/:id/deposit", (_, variables) -> get(variables.get("id")))
        .signed("POST", CHECK, access.provider(_ -> Reply.ok(Map.of("findings", check.run()))))
        .reading(CHECK);
  }

  /** It does not mark the address as awaited, or strangers could crowd out those who wait. */
  private Reply get(String nameOrId) {
    var deposits = new JdbiDeposits(ledger.database());
    // The ID first, so that no name can stand in for another project's ID.
    return Optional.of(nameOrId)
        .filter(name -> name.matches("[a-z0-9.-]{1,64}"))
        .flatMap(name -> ledger.projects().byId(name).or(() -> ledger.projects().byName(name)))
        .flatMap(
            project ->
                deposits
                    .findAddress(project.projectId())
                    .map(address -> Reply.ok(DepositViews.load(deposits, project, address))))
        .orElseThrow(
            () ->
                Problem.of(
                    ProblemType.NOT_FOUND,
                    "No project %s has a deposit address: check its name or ID, or ask the provider how to pay"
                        .formatted(Fields.shortened(nameOrId))));
  }
}
