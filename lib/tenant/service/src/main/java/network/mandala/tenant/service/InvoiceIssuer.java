package network.mandala.tenant.service;

import network.mandala.ledger.project.LedgerProject;
import network.mandala.tenant.api.view.InvoiceView;

/** The provider's Lightning service, which only the bridge reaches. */
public interface InvoiceIssuer {
  InvoiceView create(LedgerProject project, long satoshis);

  InvoiceView get(LedgerProject project, String id);
}
