package network.mandala.tenant.service;

import java.util.List;
import network.mandala.accounting.money.PlayAddress;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.ledger.journal.JdbiCreditedDeposits;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.tenant.api.view.DepositView;

/** Shows a project's deposits. */
public final class DepositViews {
  private DepositViews() {}

  public static DepositView load(JdbiDeposits deposits, LedgerProject project, String address) {
    var pending =
        deposits.pending(project.projectId()).stream()
            .map(
                one ->
                    new DepositView.Pending(
                        one.txid(), one.satoshis(), one.confirmations(), one.needed()))
            .toList();
    var credited =
        new JdbiCreditedDeposits(deposits.database())
            .latest(project.projectId()).stream()
                .map(one -> new DepositView.Credited(one.txid(), one.satoshis()))
                .toList();
    return new DepositView(
        address,
        JdbiDeposits.word(project.network()),
        PlayAddress.is(address) ? "" : DepositView.uriOf(address),
        stillPending(pending, credited),
        credited,
        PlayAddress.is(address));
  }

  /** A deposit that was credited between the two reads is in both lists. */
  static List<DepositView.Pending> stillPending(
      List<DepositView.Pending> pending, List<DepositView.Credited> credited) {
    return pending.stream()
        .filter(one -> !credited.contains(new DepositView.Credited(one.txid(), one.satoshis())))
        .toList();
  }
}
