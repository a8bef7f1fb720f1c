package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import network.mandala.accounting.money.EntryKind;
import network.mandala.accounting.money.Satoshis;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.crds.project.Project;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.account.Funds;
import network.mandala.ledger.journal.Entry;
import network.mandala.ledger.journal.EntryQuery;
import network.mandala.ledger.project.UnknownProject;
import network.mandala.tenant.api.schema.DateTime;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;

/** A project's balance and ledger entries. */
public record BillingResource(Ledger ledger, SignedTokens signedTokens) {
  record FundsView(
      @JsonPropertyDescription("Available satoshis; negative is debt.") long satoshis,
      @JsonPropertyDescription("Reserved satoshis.") @Min(0) long held,
      @Omittable("Usage in the last hour, if any.") Long satoshisPerHour,
      @Omittable("Time left at this rate.") @Min(0) Long runwaySeconds,
      @Omittable("Last change, if any.") @DateTime String changedAt) {
    static FundsView of(Funds funds) {
      return new FundsView(
          funds.balance().value(),
          funds.held().value(),
          funds.burnPerHour().map(Satoshis::value).orElse(null),
          funds.runway().map(Duration::toSeconds).orElse(null),
          funds.changedAt().toString());
    }
  }

  /** One posting. */
  record EntryView(
      @JsonPropertyDescription("Increases with every entry.") long id,
      @DateTime String at,
      @OneOf(namesOf = EntryKind.class) String kind,
      @JsonPropertyDescription("Change of the balance; negative for debits.") long satoshis,
      @JsonPropertyDescription("Resulting balance.") long balanceAfter,
      String reason,
      @JsonPropertyDescription("Who posted it.") String actor,
      String key) {
    static EntryView of(Entry entry) {
      return new EntryView(
          entry.id(),
          entry.at().toString(),
          Member.word(entry.kind()),
          entry.amount().value(),
          entry.balanceAfter().value(),
          entry.reason(),
          entry.actor(),
          entry.key());
    }
  }

  record EntryFilter(
      @Omittable("Filter by this value.") @OneOf(namesOf = EntryKind.class) EntryKind kind,
      @Omittable("At this time or later.") Instant from,
      @Omittable("Before this time.") Instant to) {}

  @Route(value = "GET /v2/projects/:id/balance", like = "billing.balance")
  @Route.Doc("Get the balance.")
  FundsView getBalance(Project project, Parameters.None query) {
    try {
      return FundsView.of(ledger.accounts().funds(account(project)));
    } catch (UnknownProject notYet) {
      return new FundsView(0, 0, null, null, null);
    }
  }

  @Route(value = "GET /v2/projects/:id/billing", like = "billing.entries")
  @Route.Doc("List ledger entries, newest first.")
  Page<EntryView> listEntries(Call call, Project project, Parameters<EntryFilter> in) {
    var wanted = Page.Wanted.read(in, signedTokens, "billing " + call.variable("id"));
    var filter = in.read();
    var query = EntryQuery.latest(wanted.limit() + 1);
    if (filter.kind() != null) {
      query = query.kinds(Set.of(filter.kind()));
    }
    if (filter.from() != null) {
      query = query.from(filter.from());
    }
    if (filter.to() != null) {
      query = query.to(filter.to());
    }
    if (wanted.after().isPresent()) {
      query = query.before(Long.parseLong(wanted.after().get()));
    }
    return wanted.of(
        ledger.journal().entries(account(project), query),
        entry -> String.valueOf(entry.id()),
        EntryView::of);
  }

  /** The ledger uses the project's original ID. */
  private static String account(Project project) {
    var status = project.getStatus();
    return status == null || status.projectId() == null
        ? project.getMetadata().getName()
        : status.projectId();
  }
}
