package network.mandala.cli.provider;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import network.mandala.accounting.price.PriceListJson;
import network.mandala.cli.network.Providers;
import network.mandala.network.buyer.Experience;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.network.message.ProviderOffering;
import network.mandala.p2p.PeerId;

/**
 * A provider's announcement, with what others and the person know about it.
 *
 * @param priceMillisatoshis by the ledger's meter item; null without a readable price list
 * @param firstAcknowledgedAt by a payer's clock; null without payers
 * @param firstSeenBy a witness's peer ID; null if it was the user
 * @param nameWarning null if its name leads to it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ProviderView(
    String name,
    String peerId,
    String region,
    boolean hostsAgents,
    String bridgeUrl,
    String bridgeIdentityKey,
    List<ProviderOffering.Model> models,
    List<String> gpus,
    Map<String, Long> priceMillisatoshis,
    ProviderOffering.FreeCapacity free,
    long uptimeSeconds,
    String announcedAt,
    long ageSeconds,
    String firstSeenAt,
    String firstSeenBy,
    int payers,
    String firstAcknowledgedAt,
    Experience ownJobs,
    String nameWarning) {

  static ProviderView of(
      ProviderAnnouncement provider,
      Providers providers,
      Map<String, String> pins,
      Function<PeerId, Experience> history) {
    var offering = provider.offering();
    var reputation = providers.reputation(provider);
    var age = providers.age(provider);
    var warning = providers.nameWarning(provider, pins);
    return new ProviderView(
        offering.name(),
        provider.author().text(),
        offering.region(),
        offering.hostsAgents(),
        offering.bridgeUrl(),
        offering.bridgeIdentityKey(),
        offering.models(),
        offering.gpus(),
        offering.priceList() == null ? null : prices(offering.priceList()),
        offering.free(),
        provider.uptime().toSeconds(),
        provider.issuedAt().toString(),
        age.duration().toSeconds(),
        age.firstSeen().toString(),
        age.witness() == null ? null : age.witness().text(),
        reputation.payers(),
        reputation.since() == null ? null : reputation.since().toString(),
        history.apply(provider.author()),
        warning.isEmpty() ? null : warning);
  }

  private static Map<String, Long> prices(String priceList) {
    try {
      var prices = new LinkedHashMap<String, Long>();
      PriceListJson.read(priceList)
          .prices()
          .forEach((item, price) -> prices.put(item.text(), price.value()));
      return prices;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }
}
