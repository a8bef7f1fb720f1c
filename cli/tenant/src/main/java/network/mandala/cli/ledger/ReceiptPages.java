package network.mandala.cli.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import network.mandala.accounting.receipt.Receipt;
import network.mandala.accounting.receipt.ReceiptFile;
import network.mandala.identity.PublicKey;
import network.mandala.tenant.api.Billing;

/** All receipts of a project, fetched page by page, and the provider's keys. */
record ReceiptPages(List<Receipt> receipts, List<PublicKey> keys) {
  static ReceiptPages all(Billing billing) {
    var all = new ArrayList<Receipt>();
    while (true) {
      var page = billing.receipts(all.isEmpty() ? 0 : all.getLast().sequence());
      if (page.receipts().isEmpty()) {
        return new ReceiptPages(all, page.keys().stream().map(PublicKey::parse).toList());
      }
      all.addAll(
          ReceiptFile.read(
              new ByteArrayInputStream(
                  (String.join("\n", page.receipts()) + "\n").getBytes(UTF_8))));
    }
  }
}
