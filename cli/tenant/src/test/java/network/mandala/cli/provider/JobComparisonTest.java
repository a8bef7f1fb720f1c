package network.mandala.cli.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.cli.network.Age;
import network.mandala.cli.network.Offerings;
import network.mandala.cli.network.Providers;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.network.message.ProviderOffering;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobComparisonTest {
  @Test
  void theCheapestKnownPriceComesFirst() {
    var all =
        List.of(
            provider(1, "other", 1, 0),
            provider(2, "tiny", 0, 5),
            provider(3, "tiny", 400_000, 0),
            provider(4, "tiny", 100_000, 0));
    var age = new Age(Instant.EPOCH, Duration.ofDays(3), null);
    var ages = all.stream().collect(Collectors.toMap(ProviderAnnouncement::author, _ -> age));
    var job = JobToPrice.find(Path.of("../../examples/manifests/job.yaml")).orElseThrow();

    var comparison = JobComparison.of(job, new Providers(all, Map.of(), ages), Map.of());

    assertThat(comparison.rows())
        .extracting(
            JobComparison.Row::name, JobComparison.Row::maxSatoshis, JobComparison.Row::note)
        .containsExactly(
            tuple("p4", 20L, ""),
            tuple("p3", 80L, ""),
            tuple("p2", 0L, "it also charges by time"),
            tuple("p1", null, "it does not serve the model tiny"));
    assertThat(comparison.text()).containsPattern("p4 +- +20 +7 +3d +0");
  }

  @ParameterizedTest
  @CsvSource({"agent-image.yaml", "project-with-agent.yaml", "missing.yaml", "."})
  void anyOtherFileIsLeftToTheReaderOfAgents(String name) {
    assertThat(JobToPrice.find(Path.of("../../examples/manifests", name))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          input: {text: a}                            | needs spec.model
          model: m, input: {secretRef: {name: s}}     | spec.input.text
          model: m, input: {text: a}, maxTokens: 0    | spec.maxTokens must be
          model: m, input: {text: a}, maxTokens: many | spec.maxTokens must be
          """)
  void aJobThatCannotBePricedIsRefused(String spec, String message, @TempDir Path folder)
      throws IOException {
    var file =
        Files.writeString(
            folder.resolve("job.yaml"), "{kind: InferenceJob, spec: {%s}}".formatted(spec));

    assertThatThrownBy(() -> JobToPrice.find(file)).hasMessageContaining(message);
  }

  private static ProviderAnnouncement provider(
      int number, String model, long outputPrice, long timePrice) {
    var models = List.of(new ProviderOffering.Model(model, 0, outputPrice, timePrice));
    return Offerings.announced(
        number,
        new ProviderOffering(
            "p" + number,
            null,
            null,
            null,
            models,
            List.of(),
            null,
            ProviderOffering.FreeCapacity.ofJobs(7)));
  }
}
