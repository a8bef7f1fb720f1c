package network.mandala.tenant.service;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.ledger.call.AgentEarnings;
import network.mandala.ledger.call.RecordedCall;
import network.mandala.tenant.api.Calls;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.CallSide;
import network.mandala.tenant.api.view.CallPage;
import network.mandala.tenant.api.view.CallView;
import network.mandala.tenant.api.view.EarningsView;

/** Reads a project's paid calls from the ledger. */
record CallService(Scope scope) implements Calls {
  private static final int DEFAULT_DAYS = 30;
  private static final int MAX_DAYS = 400;
  private static final int DEFAULT_PAGE = 50;
  private static final int MAX_PAGE = 1000;

  @Override
  public EarningsView earnings(String agent, Integer days) {
    int wanted = Objects.requireNonNullElse(days, DEFAULT_DAYS);
    TenantError.require(wanted >= 1 && wanted <= MAX_DAYS, "days must be from 1 to " + MAX_DAYS);
    var status = scope.agent(agent).getStatus();
    var ledger = scope.installation().ledger();
    var project = scope.account().projectId();
    var today = LocalDate.ofInstant(scope.clock().instant(), ZoneOffset.UTC);
    var first = today.minusDays(wanted - 1);
    var earned =
        ledger.calls().earnings(project, first, today).stream()
            .filter(sum -> sum.agent().equals(agent))
            .findFirst();
    return new EarningsView(
        agent,
        first.atStartOfDay(ZoneOffset.UTC).toInstant().toString(),
        earned.map(AgentEarnings::calls).orElse(0L),
        earned.map(AgentEarnings::earnedSatoshis).orElse(0L),
        ledger.statements().history(project, ChronoUnit.DAYS, wanted).stream()
            .mapToLong(day -> day.movement().charged())
            .sum(),
        status == null ? null : status.estimate());
  }

  @Override
  public CallPage list(CallSide side, Long before, Integer limit) {
    int page = Objects.requireNonNullElse(limit, DEFAULT_PAGE);
    TenantError.require(page >= 1 && page <= MAX_PAGE, "limit must be from 1 to " + MAX_PAGE);
    var keys = scope.installation().receiptKeys();
    // The bridge has seen the Project, so a missing account is a new one.
    if (scope.isBridged() && scope.installation().account(scope.project()).isEmpty()) {
      return new CallPage(List.of(), keys);
    }
    var project = scope.account().projectId();
    var sides =
        Stream.of(network.mandala.ledger.call.CallSide.values())
            .filter(one -> side == null || one.name().equals(side.name()))
            .collect(Collectors.toSet());
    return new CallPage(
        scope
            .installation()
            .ledger()
            .calls()
            .receipts(project, sides, Objects.requireNonNullElse(before, Long.MAX_VALUE), page)
            .stream()
            .map(call -> view(call, project))
            .toList(),
        keys);
  }

  private static CallView view(RecordedCall call, String projectId) {
    var body = call.receipt().body();
    return new CallView(
        call.id(),
        body.callId(),
        body.at().truncatedTo(ChronoUnit.SECONDS).toString(),
        body.payerId().equals(projectId) ? CallSide.PAID : CallSide.EARNED,
        body.project() + "/" + body.agent(),
        body.caller(),
        body.path(),
        body.satoshis(),
        body.earnedSatoshis(),
        call.receipt().json());
  }
}
