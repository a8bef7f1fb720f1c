package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.ledger.deposit.PaymentFinding;
import network.mandala.tenant.api.view.DepositView;
import network.mandala.tenant.service.DepositViews;
import network.mandala.wallet.deposit.PaymentCheck;

/** A project's address for anyone who wants to pay, and the provider's payment check. */
public record DepositResource(Ledger ledger, PaymentCheck check) {
  record PaymentCheckView(
      @JsonPropertyDescription("A finding's `remedy` is empty if all is well.")
          List<PaymentFinding> findings) {}

  @Route(value = "POST /v2/provider/payments/check", reads = true)
  @Route.Doc("Ask each payment service whether it works.")
  PaymentCheckView checkPayments() {
    return check
        .request()
        .map(PaymentCheckView::new)
        .orElseThrow(
            () ->
                Problem.of(
                    ProblemType.UNAVAILABLE,
                    "The replica that watches for deposits has not answered; try again, or run 'mandala payments check', which waits longer"));
  }

  /** It does not mark the address as awaited, or strangers could crowd out those who wait. */
  @Route(value = "GET /v2/projects/:id/deposit", open = true)
  @Route.Doc("Get the address that tops up a project. The path may have its name or its ID.")
  @Route.Refuses(status = 404, when = "No such project has an address.")
  DepositView getDeposit(Map<String, String> variables) {
    var nameOrId = variables.get("id");
    var deposits = new JdbiDeposits(ledger.database());
    // The ID first, so that no name can stand in for another project's ID.
    return Optional.of(nameOrId)
        .filter(name -> name.matches("[a-z0-9.-]{1,64}"))
        .flatMap(name -> ledger.projects().byId(name).or(() -> ledger.projects().byName(name)))
        .flatMap(
            project ->
                deposits
                    .findAddress(project.projectId())
                    .map(address -> DepositViews.load(deposits, project, address)))
        .orElseThrow(
            () ->
                Problem.notFound(
                    "No project %s has a deposit address: check its name or ID, or ask the provider how to pay"
                        .formatted(Problem.shortened(nameOrId))));
  }
}
