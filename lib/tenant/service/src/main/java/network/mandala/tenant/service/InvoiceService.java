package network.mandala.tenant.service;

import network.mandala.tenant.api.Invoices;
import network.mandala.tenant.api.view.InvoiceView;

/** A project's Lightning invoices. */
record InvoiceService(Scope scope) implements Invoices {
  @Override
  public InvoiceView create(long satoshis) {
    return scope.installation().invoices().create(scope.account(), satoshis);
  }

  @Override
  public InvoiceView get(String id) {
    return scope.installation().invoices().get(scope.account(), id);
  }
}
