package network.mandala.operator.job;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.identity.job.JobReceipt;
import network.mandala.kubernetes.tenant.ReadRequests;

/** Spreads the receipts of a session's windows over Secrets, each of which holds 1 MiB. Pure. */
final class ReceiptPages {

  /** Leaves room for the receipt of the whole job. */
  private static final int MAX_BYTES = 1_000_000;

  private ReceiptPages() {}

  /** The entries of each Secret; never empty. Adding a window changes only the last page. */
  static List<Map<String, String>> of(List<JobReceipt> windows) {
    var pages = new ArrayList<Map<String, String>>();
    pages.add(new TreeMap<>());
    int filledBytes = 0;
    for (int i = 0; i < windows.size(); i++) {
      var json = windows.get(i).json();
      int bytes = json.getBytes(StandardCharsets.UTF_8).length;
      if (filledBytes + bytes > MAX_BYTES) {
        pages.add(new TreeMap<>());
        filledBytes = 0;
      }
      pages.getLast().put(entryOf(i + 1), json);
      filledBytes += bytes;
    }
    return pages;
  }

  /** The key of a window's receipt. */
  static String entryOf(int sequence) {
    return ReadRequests.windowReceipt(sequence);
  }
}
