package network.mandala.market.job;

import static network.mandala.market.policy.ARequest.STRANGER;
import static network.mandala.market.policy.ARunner.PRICED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.market.cluster.ClusterState;
import network.mandala.market.policy.ARunner;
import network.mandala.market.policy.Policy;
import network.mandala.market.policy.StoredJob;
import network.mandala.network.job.Capacity;
import network.mandala.network.job.JobState;
import network.mandala.network.message.ProviderOffering;
import network.mandala.scheduler.job.RunnerCandidate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupplyTest {
  private static final Policy POLICY =
      new Policy(1, Set.of(), Map.of(), "network", new Policy.Limits(6, 6, 10, 1000));

  @Test
  void announcesOnlyTheModelsAndGpusOfReadySharedRunners() {
    var cluster =
        cluster(
            ARunner.shared(PRICED),
            ARunner.shared(
                "pricing: {outputMillisatoshis: 700}, resources: {gpu: 2, gpuMemory: 8Gi}"),
            ARunner.of("models", "starting", PRICED, 0),
            ARunner.of("network", "private", "resources: {gpu: 1, gpuVendor: amd}", 1));

    var supply = Supply.of(POLICY, cluster, List.of());

    assertThat(supply.models())
        .containsExactly(new ProviderOffering.Model("tiny", 100_000, 700_000, 0));
    var capacity = supply.capacity(null);
    assertThat(capacity.gpus()).containsExactly(new Capacity.Gpu("GPU", "nvidia", 16));
    assertThat(capacity.maxContextLength()).isEqualTo(2048);
  }

  @ParameterizedTest
  @CsvSource({
    "0, RUNNING, 0, true, 4",
    "3, RUNNING, 3, true, 1",
    "5, PENDING, 5, true, 0",
    "6, PENDING, 6, false, 0",
    "9, COMPLETED, 0, true, 4",
    "10, COMPLETED, 0, false, 0"
  })
  void tellsHowFullItIs(int jobs, JobState state, int queueSize, boolean accepting, int free) {
    var stored = Collections.nCopies(jobs, new StoredJob(STRANGER, "network", state, 1));

    var supply = Supply.of(POLICY, cluster(ARunner.shared(PRICED)), stored);

    assertThat(supply)
        .extracting(Supply::queueSize, Supply::accepting, Supply::freeJobs)
        .containsExactly(queueSize, accepting, free);
  }

  @Test
  void acceptsNothingWithoutARunnerOrAProjectThatPays() {
    var unpaid = new ClusterState(List.of(ARunner.shared(PRICED)), Map.of(), Map.of(), List.of());

    assertThat(Supply.of(POLICY, unpaid, List.of()).accepting()).isFalse();
    assertThat(Supply.of(POLICY, cluster(), List.of()).accepting()).isFalse();
  }

  private static ClusterState cluster(RunnerCandidate... runners) {
    return new ClusterState(
        List.of(runners),
        Map.of("mandala-project-models/runner", 2048, "mandala-project-network/runner", 9999),
        Map.of("network", 100L),
        List.of());
  }
}
