package network.mandala.bridge.lightning;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import network.mandala.accounting.money.Network;
import network.mandala.identity.Sha256;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.lightning.Invoice;
import network.mandala.lightning.LndClient;
import network.mandala.lightning.LndUnavailable;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.InvoiceView;
import network.mandala.tenant.service.InvoiceIssuer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues invoices and credits those that LND has settled. An invoice is stored before anybody sees
 * it, so a payment is credited whether or not its payer waits. Thread-safe.
 */
public final class LightningTopUps implements InvoiceIssuer {
  private static final Logger log = LoggerFactory.getLogger(LightningTopUps.class);
  private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RECHECK = Duration.ofSeconds(10);
  private static final int MOST_OPEN = 10;
  private static final int AT_ONCE = 16;
  private static final int PREIMAGE_BYTES = 32;

  private final LightningSettings settings;
  private final long mostSatoshis;
  private final JdbiInvoices invoices;
  private final LndClient lnd;
  private final SecureRandom random = new SecureRandom();

  public LightningTopUps(LightningSettings settings, long mostSatoshis, LedgerDatabase database) {
    this.settings = settings;
    this.mostSatoshis = mostSatoshis;
    this.invoices = new JdbiInvoices(database);
    this.lnd = settings.lnd() == null ? null : new LndClient(settings.lnd(), TIMEOUT);
  }

  @Override
  public InvoiceView create(LedgerProject project, long satoshis) {
    if (lnd == null || project.network() != Network.MAIN) {
      throw new TenantError(
          ErrorCode.NOT_OFFERED,
          (lnd == null
                  ? "this provider takes no Lightning"
                  : "a testnet project takes no Lightning")
              + ": pay to the project's address");
    }
    TenantError.require(
        satoshis >= 1 && satoshis <= mostSatoshis, "satoshis must be from 1 to " + mostSatoshis);
    if (invoices.countOpen(project.projectId()) >= MOST_OPEN) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "the project has %d unpaid invoices: pay one, or wait until one expires"
              .formatted(MOST_OPEN));
    }
    long btcSatoshis = Math.ceilDiv(satoshis, settings.bsvPerBtc());
    var preimage = new byte[PREIMAGE_BYTES];
    random.nextBytes(preimage);
    var id = HexFormat.of().formatHex(Sha256.of(preimage));
    var memo = "Top-up of project " + project.name();
    var life = settings.invoiceLife();
    var request = forTenant(() -> lnd.addInvoice(preimage, btcSatoshis, memo, life));
    invoices.add(
        id, project.projectId(), request, btcSatoshis * settings.bsvPerBtc(), btcSatoshis, life);
    return invoices.find(id).orElseThrow().view();
  }

  @Override
  public InvoiceView get(LedgerProject project, String id) {
    TenantError.require(ID.matcher(id).matches(), "id must be 64 lowercase hexadecimal digits");
    var invoice =
        invoices
            .find(id)
            .filter(found -> found.projectId().equals(project.projectId()))
            .orElseThrow(
                () ->
                    new TenantError(
                        ErrorCode.NOT_FOUND,
                        "the project has no invoice "
                            + id
                            + "; unpaid ones go an hour after they expire"));
    return lnd != null && !invoice.view().paid() && forTenant(() -> creditIfSettled(invoice))
        ? invoices.find(id).orElseThrow().view()
        : invoice.view();
  }

  /** Asks LND about some of the invoices that are due; whether there may be more. */
  public boolean creditDue() {
    if (lnd == null) {
      return false;
    }
    var due = invoices.claimDue(AT_ONCE);
    try {
      for (var invoice : due) {
        if (creditIfSettled(invoice)) {
          continue;
        }
        if (invoice.overdue()) {
          invoices.forgetUnpaid(invoice.view().id());
        } else {
          invoices.askAgain(invoice.view().id(), RECHECK);
        }
      }
    } catch (LndUnavailable e) {
      log.warn("Lightning top-ups wait: {}", e.getMessage());
      return false;
    }
    return due.size() == AT_ONCE;
  }

  private boolean creditIfSettled(JdbiInvoices.Stored invoice) {
    var hash = HexFormat.of().parseHex(invoice.view().id());
    boolean settled = lnd.findInvoice(hash).filter(Invoice::settled).isPresent();
    if (settled) {
      invoices.credit(invoice);
    }
    return settled;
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
