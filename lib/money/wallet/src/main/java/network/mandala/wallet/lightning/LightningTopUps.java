package network.mandala.wallet.lightning;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import network.mandala.identity.Sha256;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.lightning.Invoice;
import network.mandala.lightning.LndClient;
import network.mandala.lightning.LndUnavailable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues invoices and credits those that LND has settled. An invoice is stored before anybody sees
 * it, so a payment is credited whether or not its payer waits. Thread-safe.
 */
public final class LightningTopUps {
  private static final Logger log = LoggerFactory.getLogger(LightningTopUps.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RECHECK = Duration.ofSeconds(10);
  private static final int AT_ONCE = 16;
  private static final int PREIMAGE_BYTES = 32;

  private final LightningSettings settings;
  private final JdbiInvoices invoices;
  private final @Nullable LndClient lnd;
  private final SecureRandom random = new SecureRandom();

  public LightningTopUps(LightningSettings settings, LedgerDatabase database) {
    this.settings = settings;
    this.invoices = new JdbiInvoices(database);
    this.lnd = settings.lnd() == null ? null : new LndClient(settings.lnd(), TIMEOUT);
  }

  /** Whether the provider has an LND. */
  public boolean isOffered() {
    return lnd != null;
  }

  /** Counts the project's invoices that can still be paid. */
  public int countOpen(String projectId) {
    return invoices.countOpen(projectId);
  }

  /**
   * Issues an invoice that buys at least these satoshis of balance. It needs {@link #isOffered}.
   *
   * @throws LndUnavailable if LND does not answer
   */
  public TopUpInvoice issue(LedgerProject project, long satoshis) {
    long btcSatoshis = Math.ceilDiv(satoshis, settings.bsvPerBtc());
    var preimage = new byte[PREIMAGE_BYTES];
    random.nextBytes(preimage);
    var id = HexFormat.of().formatHex(Sha256.of(preimage));
    var memo = "Top-up of project " + project.name();
    var life = settings.invoiceLife();
    var request = Objects.requireNonNull(lnd).addInvoice(preimage, btcSatoshis, memo, life);
    invoices.add(
        id, project.projectId(), request, btcSatoshis * settings.bsvPerBtc(), btcSatoshis, life);
    return invoices.find(id).orElseThrow();
  }

  /**
   * Returns a project's invoice, and first credits it if LND has settled it.
   *
   * @throws LndUnavailable if LND does not answer
   */
  public Optional<TopUpInvoice> refresh(String projectId, String id) {
    var invoice = invoices.find(id).filter(found -> found.projectId().equals(projectId));
    return lnd != null
            && invoice.isPresent()
            && !invoice.get().paid()
            && creditIfSettled(lnd, invoice.get())
        ? invoices.find(id)
        : invoice;
  }

  /** Asks LND about some of the invoices that are due; whether there may be more. */
  public boolean creditDue() {
    if (lnd == null) {
      return false;
    }
    var due = invoices.claimDue(AT_ONCE);
    try {
      for (var invoice : due) {
        if (creditIfSettled(lnd, invoice)) {
          continue;
        }
        if (invoice.overdue()) {
          invoices.forgetUnpaid(invoice.id());
        } else {
          invoices.askAgain(invoice.id(), RECHECK);
        }
      }
    } catch (LndUnavailable e) {
      log.warn("Lightning top-ups wait: {}", e.getMessage());
      return false;
    }
    return due.size() == AT_ONCE;
  }

  private boolean creditIfSettled(LndClient lnd, TopUpInvoice invoice) {
    var hash = HexFormat.of().parseHex(invoice.id());
    boolean settled = lnd.findInvoice(hash).filter(Invoice::settled).isPresent();
    if (settled) {
      invoices.credit(invoice);
    }
    return settled;
  }
}
