package network.mandala.bridge.payment;

import java.util.function.Supplier;
import java.util.regex.Pattern;
import network.mandala.accounting.money.Network;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.lightning.LndUnavailable;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.InvoiceView;
import network.mandala.tenant.service.InvoiceIssuer;
import network.mandala.wallet.lightning.LightningTopUps;
import network.mandala.wallet.lightning.TopUpInvoice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers Lightning top-ups to tenants: it checks their requests, and words the refusals.
 *
 * @param mostSatoshis the largest top-up
 */
public record TenantInvoices(LightningTopUps topUps, long mostSatoshis) implements InvoiceIssuer {
  private static final Logger log = LoggerFactory.getLogger(TenantInvoices.class);
  private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");
  private static final int MOST_OPEN = 10;

  @Override
  public InvoiceView create(LedgerProject project, long satoshis) {
    if (!topUps.isOffered() || project.network() != Network.MAIN) {
      throw new TenantError(
          ErrorCode.NOT_OFFERED,
          (!topUps.isOffered()
                  ? "this provider takes no Lightning"
                  : "a testnet project takes no Lightning")
              + ": pay to the project's address");
    }
    TenantError.require(
        satoshis >= 1 && satoshis <= mostSatoshis, "satoshis must be from 1 to " + mostSatoshis);
    if (topUps.countOpen(project.projectId()) >= MOST_OPEN) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "the project has %d unpaid invoices: pay one, or wait until one expires"
              .formatted(MOST_OPEN));
    }
    return view(forTenant(() -> topUps.issue(project, satoshis)));
  }

  @Override
  public InvoiceView get(LedgerProject project, String id) {
    TenantError.require(ID.matcher(id).matches(), "id must be 64 lowercase hexadecimal digits");
    var missing = "the project has no invoice " + id + "; unpaid ones go an hour after they expire";
    return forTenant(() -> topUps.refresh(project.projectId(), id))
        .map(TenantInvoices::view)
        .orElseThrow(() -> new TenantError(ErrorCode.NOT_FOUND, missing));
  }

  private static InvoiceView view(TopUpInvoice invoice) {
    return new InvoiceView(
        invoice.id(),
        invoice.paymentRequest(),
        invoice.satoshis(),
        invoice.btcSatoshis(),
        invoice.expiresAt().toString(),
        invoice.paid());
  }

  /** LND's address and words are for the provider only. */
  private static <T> T forTenant(Supplier<T> call) {
    try {
      return call.get();
    } catch (LndUnavailable e) {
      log.warn("A Lightning top-up waits: {}", e.getMessage());
      throw new TenantError(
          ErrorCode.UNAVAILABLE, "the provider's Lightning service does not answer: try again");
    }
  }
}
