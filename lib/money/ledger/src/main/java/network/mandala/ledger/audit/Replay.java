package network.mandala.ledger.audit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.accounting.receipt.Receipt;
import network.mandala.accounting.receipt.ReceiptChain;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.PublicKey;
import network.mandala.ledger.archive.Position;
import network.mandala.ledger.archive.Row;
import network.mandala.ledger.audit.AuditReport.Check;
import network.mandala.ledger.audit.AuditReport.Finding;

/** Checks a project's entries and receipts in their order, from a position on. No I/O. */
public final class Replay {
  /** The columns of a project's accounts. */
  static final List<String> ACCOUNTS =
      List.of(
          "tenant_funds", "holds", "provider_revenue", "write_offs", "node_wallet", "adjustments");

  /** One wrong entry makes all later running balances wrong. */
  private static final int MAX_RUNNING_BALANCES = 20;

  private final String projectId;
  private final List<PublicKey> nodeKeys;
  private final List<Finding> findings = new ArrayList<>();
  private final Map<String, Long> balances;
  private final Map<String, Long> carries;
  private final Set<String> seenItems = new HashSet<>();
  private ReceiptChain chain;
  private long entryId;
  private long entries;
  private long debited;
  private long sequence;
  private String receiptHash;
  private String firstKey;
  private long millisatoshis;
  private int wrongBalances;

  /**
   * @param nodeKeys who may sign, besides the key of the project's first receipt
   */
  public Replay(String projectId, Position from, List<PublicKey> nodeKeys) {
    this.projectId = projectId;
    this.nodeKeys = nodeKeys;
    balances = new HashMap<>(from.balances());
    carries = new HashMap<>(from.carries());
    entryId = from.entryId();
    entries = from.entries();
    debited = from.debitedSatoshis();
    sequence = from.sequence();
    receiptHash = from.receiptHash();
    firstKey = from.firstKey();
    millisatoshis = from.millisatoshis();
  }

  public void add(Row entry) {
    entryId = entry.number("id");
    entries++;
    ACCOUNTS.forEach(account -> balances.merge(account, entry.number(account), Long::sum));
    if (ACCOUNTS.stream().mapToLong(entry::number).sum() != 0) {
      find(Check.ENTRIES, "the lines of entry " + entryId + " do not sum to zero");
    }
    long expected = balances.get("tenant_funds");
    if (entry.number("balance_after") != expected && wrongBalances++ < MAX_RUNNING_BALANCES) {
      find(
          Check.RUNNING_BALANCE,
          "entry %d says that %d sat were there after it, and those up to it sum to %d sat"
              .formatted(entryId, entry.number("balance_after"), expected));
    }
    if (entry.text("kind").equals("DEBIT")) {
      debited -= entry.number("tenant_funds");
    }
  }

  /**
   * @throws IllegalArgumentException if the first receipt names no key
   */
  public void add(Receipt receipt) {
    if (chain == null) {
      begin(receipt);
    }
    chain.add(receipt);
    for (var line : receipt.body().lines()) {
      var item = line.item().text();
      long before = carries.getOrDefault(item, 0L);
      // The chain checks the later ones.
      if (seenItems.add(item) && before != line.carryBefore()) {
        find(
            Check.RECEIPTS,
            "receipt %d: %s begins with a carry of %d, and its charge before left %d"
                .formatted(receipt.sequence(), item, line.carryBefore(), before));
      }
      carries.put(item, line.carryAfter());
    }
    sequence = receipt.sequence();
    receiptHash = receipt.hash();
    millisatoshis += receipt.body().amount().value();
  }

  private void begin(Receipt receipt) {
    if (firstKey.isEmpty()) {
      firstKey = receipt.publicKey();
    }
    var signers = new ArrayList<>(nodeKeys);
    try {
      signers.add(PublicKey.parse(firstKey));
    } catch (InvalidKey e) {
      throw new IllegalArgumentException("receipt 1 names no key: " + e.getMessage(), e);
    }
    chain = new ReceiptChain(signers);
    var body = receipt.body();
    if (sequence == 0 && body.sequence() != 1) {
      find(Check.RECEIPTS, "its first receipt is " + body.sequence());
    } else if (!body.projectId().equals(projectId)
        || body.sequence() != sequence + 1
        || !body.previousHash().equals(receiptHash)
        || body.carryBefore().value() != millisatoshis % 1000) {
      find(
          Check.RECEIPTS,
          "receipt %d does not follow this project's receipt %d"
              .formatted(body.sequence(), sequence));
    }
  }

  public Position position() {
    return new Position(
        entryId,
        entries,
        balances,
        debited,
        sequence,
        receiptHash,
        firstKey,
        millisatoshis,
        carries);
  }

  /** All so far. */
  public List<Finding> findings() {
    var all = new ArrayList<>(findings);
    if (chain != null) {
      for (var problem : chain.verification().problems()) {
        all.add(new Finding(Check.RECEIPTS, projectId, problem.toString()));
      }
    }
    return all;
  }

  /** How many signatures were verified. */
  long verifiedReceipts() {
    return chain == null ? 0 : chain.verification().receipts();
  }

  public void find(Check check, String message) {
    findings.add(new Finding(check, projectId, message));
  }
}
