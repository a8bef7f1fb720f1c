package network.mandala.cli.provider;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.cli.console.Table;
import network.mandala.cli.network.NetworkText;
import network.mandala.network.message.ProviderOffering;
import network.mandala.pricing.Runway;
import network.mandala.text.PlainText;

/** Providers, for people. */
final class ProviderText {
  static final String NONE = "no provider is announced on this network";

  private static final int MODELS_IN_A_ROW = 3;

  private ProviderText() {}

  static String list(List<ProviderView> providers) {
    if (providers.isEmpty()) {
      return NONE;
    }
    var table =
        new Table(
            "NAME",
            "REGION",
            "AGENTS",
            "MODELS",
            "UPTIME",
            "AGE",
            "YOUR JOBS",
            "PAYERS",
            "PEER ID",
            "NOTE");
    for (var it : providers) {
      var models =
          it.models().stream().limit(MODELS_IN_A_ROW).map(ProviderOffering.Model::id).toList();
      int more = it.models().size() - models.size();
      table.row(
          it.name(),
          plain(it.region()),
          it.hostsAgents() ? (it.gpus().isEmpty() ? "yes" : "yes, GPU") : "no",
          plain(String.join(",", models)) + (more > 0 ? " +" + more : ""),
          words(it.uptimeSeconds()),
          words(it.ageSeconds()),
          NetworkText.experience(it.ownJobs()),
          String.valueOf(it.payers()),
          it.peerId(),
          it.nameWarning());
    }
    return table.toString();
  }

  static String details(ProviderView it) {
    var facts =
        new Table(
                "Name:",
                it.name() + (it.nameWarning() == null ? "" : " (" + it.nameWarning() + ")"))
            .row("Peer ID:", it.peerId())
            .row("Region:", plain(it.region()))
            .row("Bridge:", it.bridgeUrl())
            .row("Bridge key:", it.bridgeIdentityKey())
            .row("GPUs:", plain(String.join(", ", it.gpus())))
            .row("Free:", free(it.free()))
            .row("Uptime:", words(it.uptimeSeconds()))
            .row(
                "Age:",
                "at least %s; first seen at %s by %s"
                    .formatted(
                        words(it.ageSeconds()),
                        it.firstSeenAt(),
                        it.firstSeenBy() == null ? "you" : it.firstSeenBy()))
            .row("Announced:", it.announcedAt())
            .row(
                "Payers:",
                it.payers()
                    + (it.payers() == 0 ? "" : ", the first at " + it.firstAcknowledgedAt()))
            .row("Your jobs:", NetworkText.experience(it.ownJobs()));
    var sections = new ArrayList<>(List.of(facts.toString()));
    if (!it.models().isEmpty()) {
      var models = new Table("MODEL", "PRICE");
      it.models().forEach(model -> models.row(plain(model.id()), NetworkText.price(model)));
      sections.add(models.toString());
    }
    if (it.hostsAgents()) {
      sections.add(it.priceMillisatoshis() == null ? "its price list cannot be read" : prices(it));
    }
    return String.join("\n\n", sections);
  }

  private static String prices(ProviderView provider) {
    var table = new Table("METER", "SATOSHIS", "PER");
    provider
        .priceMillisatoshis()
        .forEach(
            (item, price) ->
                table.row(
                    item, NetworkText.decimal(price), MeterItem.parse(item).meter().priceUnit()));
    return table.toString();
  }

  private static String free(ProviderOffering.FreeCapacity free) {
    return free.jobs()
        + " job slots"
        + (free.cpuMillicores() == null ? "" : ", " + free.cpuMillicores() + "m of CPU")
        + (free.memoryBytes() == null ? "" : ", " + (free.memoryBytes() >> 20) + " MiB of memory")
        + (free.gpus() == null ? "" : ", " + free.gpus() + (free.gpus() == 1 ? " GPU" : " GPUs"));
  }

  static String words(long seconds) {
    return Runway.words(Duration.ofSeconds(seconds));
  }

  private static String plain(String text) {
    return text == null ? null : PlainText.line(text);
  }
}
