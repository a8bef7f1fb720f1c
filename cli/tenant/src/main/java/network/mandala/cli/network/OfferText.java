package network.mandala.cli.network;

import static network.mandala.cli.network.NetworkText.satoshis;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import network.mandala.cli.console.Table;
import network.mandala.network.buyer.Bid;
import network.mandala.network.buyer.Order;
import network.mandala.network.job.Terms;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.network.message.ProviderOffering;
import network.mandala.text.PlainText;

/** What {@code mandala offer} tells a person. */
final class OfferText {
  private static final int MAX_ALTERNATIVES = 20;

  private record Listing(ProviderOffering provider, ProviderOffering.Model model) {}

  private OfferText() {}

  static String claims(List<Bid> bids) {
    var table =
        new Table("PROVIDER", "SATOSHIS", "TERMS", "YOUR JOBS", "PAYERS", "DISTANCE", "PEER ID");
    for (var bid : bids) {
      table.row(
          name(bid),
          String.valueOf(bid.quote().satoshis()),
          bid.quote().terms().word(),
          NetworkText.experience(bid.experience()),
          String.valueOf(bid.reputation().payers()),
          String.format(Locale.ROOT, "%.1f ms", bid.roundTrip().toNanos() / 1e6),
          bid.provider().text());
    }
    return (bids.size() == 1 ? "1 claim:" : bids.size() + " claims, the best first:")
        + "\n"
        + table.toString().indent(2).stripTrailing();
  }

  static String name(Bid bid) {
    return PlainText.line(bid.name());
  }

  /**
   * @param confirmed whether the provider said that it has the acknowledgment
   */
  static String payment(Bid bid, long costSatoshis, boolean confirmed) {
    if (costSatoshis == 0) {
      return name(bid) + " charged nothing";
    }
    return switch (bid.quote().terms()) {
      case PREPAID ->
          "paid %s from your prepaid balance at %s, by its receipt"
              .formatted(satoshis(costSatoshis), name(bid));
      case POSTPAID ->
          "no money moved: you signed that you owe %s %s, and nothing collects that debt%s"
              .formatted(
                  name(bid),
                  satoshis(costSatoshis),
                  confirmed ? "" : " (it did not confirm that it has your signature)");
    };
  }

  /**
   * @param bid of the provider that may have the job; null if none has
   */
  static String interrupted(Bid bid) {
    if (bid == null) {
      return "interrupted: no provider has the job, and nothing is owed";
    }
    return "interrupted: %s was asked to cancel the job; %s".formatted(name(bid), risk(bid));
  }

  /**
   * @param bid of the provider that may have the job; null if none has
   */
  static String brokenOff(Bid bid, String why) {
    return "the offer broke off (%s)%s"
        .formatted(
            why, bid == null ? "" : " while %s had the job; %s".formatted(name(bid), risk(bid)));
  }

  private static String risk(Bid bid) {
    return bid.quote().terms() == Terms.POSTPAID
        ? "nothing is owed"
        : "it may charge your prepaid balance up to " + satoshis(bid.quote().satoshis());
  }

  /** Says what there is instead. */
  static String noClaims(Order order, List<ProviderAnnouncement> providers) {
    var all =
        providers.stream()
            .map(ProviderAnnouncement::offering)
            .flatMap(offering -> offering.models().stream().map(it -> new Listing(offering, it)))
            .sorted(
                Comparator.comparing((Listing it) -> it.model().id())
                    .thenComparingLong(it -> it.model().outputMillisatoshis()))
            .toList();
    var wanted = all.stream().filter(it -> it.model().id().equals(order.model())).toList();
    if (all.isEmpty()) {
      return "nobody claimed the job, and no provider announces a model: start one with mvp-node --model FILE, or join another network with --bootstrap";
    }
    if (wanted.isEmpty()) {
      return "no provider announces the model %s; there are:\n%s"
          .formatted(order.model(), listings(all));
    }
    return ("nobody claimed the job for at most %s: raise --max-price or lower --max-tokens (%d);"
            + " a provider may also be busy, have too small a context for the prompt,"
            + " or want a prepaid account for your key (mandala payer-key)\n%s")
        .formatted(satoshis(order.maxSatoshis()), order.maxTokens(), listings(wanted));
  }

  private static String listings(List<Listing> listings) {
    var table = new Table("MODEL", "PROVIDER", "FREE SLOTS", "PRICE");
    for (var it : listings.stream().limit(MAX_ALTERNATIVES).toList()) {
      table.row(
          PlainText.line(it.model().id()),
          it.provider().name(),
          String.valueOf(it.provider().free().jobs()),
          NetworkText.price(it.model()));
    }
    int more = listings.size() - MAX_ALTERNATIVES;
    return table.toString().indent(2).stripTrailing()
        + (more > 0 ? "\n  and " + more + " more: mandala providers list" : "");
  }
}
