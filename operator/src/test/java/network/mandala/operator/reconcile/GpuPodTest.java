package network.mandala.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GpuPodTest {
  @ParameterizedTest
  @CsvSource({"cpu, void", "nvidia.com/gpu, ''"})
  void aContainerCannotChooseItsOwnCards(String limit, String visible) {
    var job =
        Serialization.unmarshal(
            "spec: {template: {spec: {containers: [{env: [{name: NVIDIA_VISIBLE_DEVICES, value: all}], resources: {limits: {%s: 1}}}]}}}"
                .formatted(limit),
            Job.class);

    GpuPod.hideUnrequested(job);

    assertThat(
            job.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
                .map(EnvVar::getValue)
                .collect(Collectors.joining()))
        .isEqualTo(visible);
  }
}
