package network.mandala.ledger.call;

import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.accounting.receipt.CallReceiptBody;
import network.mandala.accounting.receipt.ProviderShare;
import network.mandala.identity.PrivateKey;
import network.mandala.ledger.archive.Row;

/**
 * Charges a call and credits its earnings. Both entries are of kind CAPTURE, which every release
 * reads and archives. The payer's price is revenue, like any charge, and the earnings come from
 * {@code adjustments}, like any grant: so they can never leave as money, whatever paid for them.
 */
record JdbiCallCapture(PrivateKey nodeKey, int shareBasisPoints) {
  /**
   * Locks in the order of project IDs, like everything that locks two accounts. The second query
   * sees all that the lock waited for.
   */
  private static final String READ =
      """
      select a.project_id, a.tenant_funds, a.share_carry
      from hold h join account a force index (primary) on a.project_id in (h.project_id, h.payee_id)
      where h.idempotency_key = :holdKey order by a.project_id for update of a;
      select h.id, h.state, h.project_id, h.amount, h.key_id, h.payee_id, h.agent, h.path,
        payer.name as payer, payee.name as payee, utc_timestamp(6) as now
      from hold h join project payer on payer.project_id = h.project_id
        join project payee on payee.project_id = h.payee_id
      where h.idempotency_key = :holdKey
      """;

  private static final String WRITE =
      """
      update hold set state = 'CAPTURED', captured = amount, settled_at = :now where id = :hold;
      insert into entry (idempotency_key, kind, project_id, tenant_funds, holds, provider_revenue,
        write_offs, node_wallet, adjustments, balance_after, reason, actor, at)
      values (concat('capture:', :hold), 'CAPTURE', :payer, 0, 0 - :price, :price, 0, 0, 0,
          :payerBalance, :paidFor, :actor, :now),
        (concat('earning:', :hold), 'CAPTURE', :payee, :earned, 0, 0, 0, 0, 0 - :earned,
          :payeeBalance, :earnedBy, :caller, :now);
      update account set holds = holds - :price, provider_revenue = provider_revenue + :price,
        changed_at = :now where project_id = :payer;
      update account set tenant_funds = :payeeBalance, adjustments = adjustments - :earned,
        share_carry = :carry, changed_at = :now where project_id = :payee;
      insert into agent_call (hold_id, payer_id, payee_id, satoshis, share, body, signature,
        public_key, at)
      values (:hold, :payer, :payee, :price, :share, :body, :signature, :publicKey, :now);
      insert into agent_call_day (project_id, side, day, agent, calls, satoshis, share)
      values (:payer, 'PAID', :day, '', 1, :price, :share),
        (:payee, 'EARNED', :day, :agent, 1, :price, :share)
      on duplicate key update calls = calls + 1, satoshis = satoshis + :price, share = share + :share;
      """;

  private static final String COUNT_FOR_KEY =
      """
      insert into api_key_day (key_id, day, calls, msat) values (:key, :day, 1, :price * 1000)
      on duplicate key update calls = calls + 1, msat = msat + :price * 1000;
      insert into api_key_month (key_id, month, calls, msat, last_at)
      values (:key, :month, 1, :price * 1000, :now)
      on duplicate key update calls = calls + 1, msat = msat + :price * 1000, last_at = :now;
      """;

  /** Empty unless this call has an open hold. */
  Optional<CallReceipt> capture(JdbiScript tx, String callId) {
    var read = tx.begin(READ, Map.of("holdKey", JdbiCallHold.keyOf(callId)));
    // Without accounts, the hold was made after the first query and nothing is locked.
    if (read.getFirst().isEmpty() || !isOpen(read.get(1))) {
      return Optional.empty();
    }
    var hold = read.get(1).getFirst();
    var payerId = hold.text("project_id");
    var payeeId = hold.text("payee_id");
    var arguments =
        new HashMap<String, Object>(
            Map.of("hold", hold.number("id"), "payer", payerId, "payee", payeeId));
    var payee = account(read.getFirst(), payeeId);
    var body =
        new CallReceiptBody(
            callId,
            hold.time("now"),
            payerId,
            KeyAccount.callerOf(hold.text("payer")),
            payeeId,
            hold.text("payee"),
            hold.text("agent"),
            hold.text("path"),
            hold.number("amount"),
            new ProviderShare(shareBasisPoints, (int) payee.number("share_carry")));
    var receipt = CallReceipt.sign(body, nodeKey);
    var key = hold.text("key_id");
    describe(receipt, arguments);
    arguments.put("now", hold.text("now"));
    arguments.put("key", key == null ? null : hold.number("key_id"));
    arguments.put("actor", key == null ? body.caller() : "API key " + key);
    arguments.put("payerBalance", account(read.getFirst(), payerId).number("tenant_funds"));
    arguments.put("payeeBalance", payee.number("tenant_funds") + body.earnedSatoshis());
    tx.commit(key == null ? WRITE : WRITE + COUNT_FOR_KEY, arguments);
    return Optional.of(receipt);
  }

  private static boolean isOpen(List<Row> holds) {
    return !holds.isEmpty() && holds.getFirst().text("state").equals("OPEN");
  }

  private static void describe(CallReceipt receipt, Map<String, Object> arguments) {
    var body = receipt.body();
    var day = body.at().atOffset(ZoneOffset.UTC).toLocalDate();
    arguments.put("day", day.toString());
    arguments.put("month", YearMonth.from(day).toString());
    arguments.put("agent", body.agent());
    arguments.put("caller", body.caller());
    arguments.put("price", body.satoshis());
    arguments.put("share", body.shareSatoshis());
    arguments.put("earned", body.earnedSatoshis());
    arguments.put("carry", body.share().carryAfter(body.satoshis()));
    arguments.put(
        "paidFor",
        "Call of agent %s/%s: %d sat".formatted(body.project(), body.agent(), body.satoshis()));
    arguments.put("earnedBy", "Earned by agent " + body.agent());
    arguments.put("body", body.json());
    arguments.put("signature", receipt.signature());
    arguments.put("publicKey", receipt.publicKey());
  }

  private static Row account(List<Row> accounts, String projectId) {
    return accounts.stream()
        .filter(row -> row.text("project_id").equals(projectId))
        .findFirst()
        .orElseThrow();
  }
}
