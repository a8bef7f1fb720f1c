package network.mandala.ledger.call;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.accounting.money.Satoshis;
import network.mandala.accounting.receipt.CallReceiptBody;
import network.mandala.accounting.receipt.ProviderShare;
import network.mandala.ledger.apikey.BudgetSpent;
import network.mandala.ledger.archive.Row;
import network.mandala.ledger.call.CallRefused.Reason;
import network.mandala.ledger.hold.InsufficientFunds;
import network.mandala.ledger.limit.SpendingLimit;
import network.mandala.ledger.project.UnknownProject;

/** Writes the hold and entry that {@code Holds} would, so that any release can expire it. */
final class JdbiCallHold {
  /** All holds for several calls together take at most a tenth of a balance, limit or budget. */
  private static final int RESERVED_PART = 10;

  /** The second query is a statement of its own, so that it sees all that the lock waited for. */
  private static final String READ =
      """
      select tenant_funds, holds, daily_limit, if(spent_on = utc_date(), spent, 0) as today
      from account where project_id = :payer for update;
      select utc_timestamp(6) as now, payer.network, payee.network as payee_network,
        payee.project_id as payee_id, pb.project_id as payer_block, eb.project_id as payee_block,
        payer.name as payer, a.share_carry,
        (select id from hold where idempotency_key = :holdKey) as earlier,
        (select coalesce(sum(amount), 0) from hold force index (by_project)
          where project_id = :payer and state = 'OPEN' and calls > 1) as reserved
      from project payer
        left join project payee on payee.name = :project and payee.closed_at is null
        left join project_block pb on pb.project_id = payer.project_id
        left join project_block eb on eb.project_id = payee.project_id
        left join account a on a.project_id = payee.project_id
      where payer.project_id = :payer order by payee.registered_at desc limit 1
      """;

  private static final String READ_SPENT =
      """
      ; select coalesce(sum(amount), 0) as held, coalesce(sum(if(calls > 1, amount, 0)), 0) as reserved,
        (select coalesce(sum(msat), 0) div 1000 from api_key_month
          where key_id = :key and month = left(cast(utc_date() as char character set ascii), 7)) as month,
        (select coalesce(sum(msat), 0) div 1000 from api_key_day
          where key_id = :key and day = utc_date()) as day
      from hold force index (by_project) where project_id = :payer and state = 'OPEN' and key_id = :key
      """;

  private static final String WRITE =
      """
      insert into hold (project_id, idempotency_key, amount, state, expires_at, reserved_at, key_id,
        payee_id, agent, path, calls, charged_calls, price, share_basis_points, share_carry)
      values (:payer, :holdKey, :amount, 'OPEN', :expiresAt, :now, :key, :payee, :agent, :path,
        :calls, 0, :price, :basisPoints, :carry);
      insert into entry (idempotency_key, kind, project_id, tenant_funds, holds, provider_revenue,
        write_offs, node_wallet, adjustments, balance_after, reason, actor, at)
      values (:entryKey, 'HOLD', :payer, 0 - :amount, :amount, 0, 0, 0, 0, :balance, :reason, 'mandala', :now);
      update account set tenant_funds = :balance, holds = holds + :amount, changed_at = :now
      where project_id = :payer;
      """;

  /**
   * A balance, daily limit or budget, in satoshis.
   *
   * @param reserved by holds for several calls, and no part of {@code left}
   */
  private record Limit(long left, long reserved, Supplier<RuntimeException> refusal) {}

  private JdbiCallHold() {}

  /** As {@link CallPayments#hold}. Empty if this ID has a hold already. */
  static Optional<HeldCalls> hold(JdbiScript tx, NewCall call, int wanted, int basisPoints) {
    var arguments = arguments(call);
    boolean budgeted = call.key() != null && call.key().limits().haveBudget();
    var read = tx.begin(budgeted ? READ + READ_SPENT : READ, arguments);
    if (read.getFirst().isEmpty()) {
      throw new UnknownProject(call.payerId());
    }
    var account = read.getFirst().getFirst();
    var parties = read.get(1).getFirst();
    if (parties.text("earlier") != null) {
      return Optional.empty();
    }
    requireReachable(call, parties);
    long price = call.price().value();
    var budgets =
        budgeted
            ? budgets(call, read.get(2).getFirst(), parties.text("now"))
            : Stream.<Limit>empty();
    var limits = Stream.concat(budgets, funds(call, account, parties.number("reserved")));
    int calls = affordable(limits.toList(), price, wanted);
    var share = new ProviderShare(basisPoints, (int) parties.number("share_carry"));
    arguments.put("now", parties.text("now"));
    arguments.put("payee", parties.text("payee_id"));
    arguments.put("calls", calls);
    arguments.put("amount", calls * price);
    arguments.put("basisPoints", basisPoints);
    arguments.put("carry", share.carryBefore());
    arguments.put("balance", account.number("tenant_funds") - calls * price);
    arguments.put(
        "reason",
        "Held for %s of agent %s/%s"
            .formatted(calls == 1 ? "a call" : calls + " calls", call.project(), call.agent()));
    tx.commit(WRITE, arguments);
    var first =
        new CallReceiptBody(
            call.id(),
            parties.time("now"),
            call.payerId(),
            KeyAccount.callerOf(parties.text("payer")),
            parties.text("payee_id"),
            call.project(),
            call.agent(),
            call.path(),
            price,
            share);
    return Optional.of(new HeldCalls(first, calls));
  }

  private static int affordable(List<Limit> limits, long price, int wanted) {
    long calls = wanted;
    for (var limit : limits) {
      long whole = limit.left() + limit.reserved();
      if (whole < price) {
        throw limit.refusal().get();
      }
      calls = Math.min(calls, (whole / RESERVED_PART - limit.reserved()) / price);
    }
    if (limits.stream().anyMatch(limit -> limit.left() < price)) {
      throw new CallRefused(
          Reason.RESERVED, "the money for it is reserved for other calls at the moment; try again");
    }
    return Math.clamp(calls, 1, CallPayments.MAX_CALLS);
  }

  private static Map<String, Object> arguments(NewCall call) {
    var arguments = new HashMap<String, Object>();
    arguments.put("payer", call.payerId());
    arguments.put("key", call.key() == null ? null : call.key().id());
    arguments.put("project", call.project());
    arguments.put("agent", call.agent());
    arguments.put("path", call.path());
    arguments.put("price", call.price().value());
    arguments.put("expiresAt", call.expiresAt());
    arguments.put("holdKey", HeldCalls.keyOf(call.id()));
    arguments.put("entryKey", "hold:" + HeldCalls.keyOf(call.id()));
    return arguments;
  }

  private static void requireReachable(NewCall call, Row parties) {
    if (parties.text("payer_block") != null) {
      throw new CallRefused(Reason.PAYER_BLOCKED, "the provider has blocked the key's project");
    }
    if (parties.text("payee_id") == null || parties.text("payee_block") != null) {
      throw CallRefused.payeeUnavailable(call.project());
    }
    if (!parties.text("network").equals(parties.text("payee_network"))) {
      throw new CallRefused(
          Reason.OTHER_NETWORK,
          "the agent is paid on %snet, and the key's project has its balance on %snet"
              .formatted(parties.text("payee_network"), parties.text("network")));
    }
  }

  /** Calls that still run count with their price. */
  private static Stream<Limit> budgets(NewCall call, Row spent, String now) {
    var limits = call.key().limits();
    return Stream.concat(
        budget(call, limits.budget(), spent, "month", now.substring(0, 7)),
        budget(call, limits.dailyBudget(), spent, "day", now.substring(0, 10)));
  }

  private static Stream<Limit> budget(
      NewCall call, Satoshis budget, Row spent, String column, String period) {
    long left = budget.value() - spent.number(column) - spent.number("held");
    return budget.equals(Satoshis.ZERO)
        ? Stream.empty()
        : Stream.of(
            new Limit(
                left, spent.number("reserved"), () -> new BudgetSpent(call.key(), budget, period)));
  }

  private static Stream<Limit> funds(NewCall call, Row account, long reserved) {
    long funds = account.number("tenant_funds");
    var balance =
        new Limit(
            funds,
            reserved,
            () -> new InsufficientFunds(call.payerId(), call.price(), Satoshis.of(funds)));
    if (account.text("daily_limit") == null) {
      return Stream.of(balance);
    }
    var daily =
        new SpendingLimit(
            account.number("daily_limit"), account.number("today"), account.number("holds"));
    long left = daily.satoshisPerDay() - daily.spentTodaySatoshis() - daily.heldSatoshis();
    return Stream.of(
        balance, new Limit(left, reserved, () -> new InsufficientFunds(call.price(), daily)));
  }
}
