package network.mandala.cli.provider;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.cli.console.Table;
import network.mandala.cli.network.Providers;
import network.mandala.inference.Rates;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.text.PlainText;

/** What an inference job would cost at each provider, the cheapest first. */
record JobComparison(List<Row> rows) {
  /**
   * @param maxSatoshis for its tokens; null if the provider lacks the model
   * @param note empty if there is nothing to add
   */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Row(
      String name,
      String peerId,
      String region,
      Long maxSatoshis,
      int freeJobs,
      long ageSeconds,
      int payers,
      String note,
      String nameWarning) {}

  /**
   * @param pins peer IDs by name
   */
  static JobComparison of(JobToPrice job, Providers providers, Map<String, String> pins) {
    return new JobComparison(
        providers.all().stream()
            .map(provider -> row(job, provider, providers, pins))
            // A price with a part by time is open-ended, so it comes after the others.
            .sorted(
                Comparator.comparing((Row row) -> !row.note().isEmpty())
                    .thenComparing(Row::maxSatoshis, Comparator.nullsLast(Long::compare)))
            .toList());
  }

  private static Row row(
      JobToPrice job,
      ProviderAnnouncement provider,
      Providers providers,
      Map<String, String> pins) {
    var offering = provider.offering();
    var rates =
        offering.models().stream()
            .filter(model -> model.id().equals(job.model()))
            .findFirst()
            .map(
                it ->
                    new Rates(
                        it.inputMillisatoshis(), it.outputMillisatoshis(), it.timeMillisatoshis()));
    return new Row(
        offering.name(),
        provider.author().text(),
        offering.region(),
        rates
            .map(it -> it.maxSatoshis(job.inputBytes(), job.maxTokens(), Duration.ZERO))
            .orElse(null),
        offering.free().jobs(),
        providers.age(provider).duration().toSeconds(),
        providers.reputation(provider).payers(),
        rates
            .map(it -> it.timeMillisatoshis() > 0 ? "it also charges by time" : "")
            .orElse("it does not serve the model " + job.model()),
        providers.nameWarning(provider, pins));
  }

  boolean hasProvider() {
    return rows.stream().anyMatch(row -> row.maxSatoshis() != null);
  }

  String text() {
    if (rows.isEmpty()) {
      return ProviderText.NONE;
    }
    var table =
        new Table(
            "PROVIDER", "REGION", "SAT MAX", "FREE SLOTS", "AGE", "PAYERS", "PEER ID", "NOTE");
    for (var row : rows) {
      table.row(
          row.name(),
          row.region() == null ? null : PlainText.line(row.region()),
          row.maxSatoshis() == null ? null : row.maxSatoshis().toString(),
          String.valueOf(row.freeJobs()),
          ProviderText.words(row.ageSeconds()),
          String.valueOf(row.payers()),
          row.peerId(),
          Stream.of(row.note(), row.nameWarning())
              .filter(note -> !note.isEmpty())
              .collect(Collectors.joining("; ")));
    }
    return table.toString();
  }
}
