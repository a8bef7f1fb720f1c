package network.mandala.tenant.service;

import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.ledger.journal.KeyReused;
import network.mandala.ledger.journal.MoveRefused;
import network.mandala.ledger.journal.Portion;
import network.mandala.ledger.journal.Transfer;
import network.mandala.tenant.api.Transfers;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.TransferView;

/** Moves what a project has paid to another one. */
record TransferService(Scope scope) implements Transfers {
  @Override
  public TransferView transfer(String to, Long satoshis, String idempotencyKey) {
    var ledger = scope.installation().ledger();
    var from = scope.account().projectId();
    // Through a bridge, a mistyped name could be a stranger's project.
    var receiver =
        ledger
            .projects()
            .byId(Scope.checked(to))
            .or(() -> ledger.projects().byName(to).filter(_ -> !scope.isBridged()))
            .orElseThrow(
                () ->
                    new TenantError(
                        ErrorCode.NOT_FOUND,
                        "the ledger knows no project %s: give its ID, which 'mandala ledger show' prints"
                            .formatted(to)))
            .projectId();
    try {
      var portion = new Portion(satoshis, Portion.Source.PAID);
      // Otherwise one deposit could start any number of projects.
      long deposit = FirstDeposit.satoshis(scope.original());
      var transfer = new Transfer(from, receiver, portion, idempotencyKey, scope.caller(), deposit);
      var entry = ledger.journal().transfer(transfer);
      return new TransferView(
          from, receiver, -entry.amount().value(), entry.balanceAfter().value());
    } catch (MoveRefused e) {
      throw new TenantError(ErrorCode.INVALID, e.getMessage(), e);
    } catch (KeyReused e) {
      throw new TenantError(ErrorCode.CONFLICT, e.getMessage(), e);
    }
  }
}
