package network.mandala.market.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeCapacityTest {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # ready | spec | pods on it | millicores | bytes | GPUs
          True    | {}                                                    | 9  | 2500 | 0 | 1
          True    | {taints: [{key: any, effect: PreferNoSchedule}]}      | 9  | 2500 | 0 | 1
          True    | {taints: [{key: nvidia.com/gpu, effect: NoSchedule}]} | 9  | 0    | 0 | 1
          True    | {taints: [{key: any, effect: NoSchedule}]}            | 9  | 0    | 0 | 0
          True    | {unschedulable: true}                                 | 9  | 0    | 0 | 0
          True    | {}                                                    | 10 | 0    | 0 | 0
          Unknown | {}                                                    | 9  | 0    | 0 | 0
          """)
  void onlyWhatAnAgentCouldGetIsFree(
      String ready, String spec, long pods, long millicores, long bytes, long gpus) {
    var node =
        YAML.unmarshal(
            """
            spec: %s
            status:
              allocatable: {cpu: "4", memory: 1Gi, nvidia.com/gpu: "2", pods: "10"}
              conditions: [{type: Ready, status: "%s"}]
            """
                .formatted(spec, ready),
            Node.class);

    assertThat(NodeCapacity.free(node, new Resources(1500, 2L << 30, 1, pods)))
        .extracting(Resources::cpuMillicores, Resources::memoryBytes, Resources::gpus)
        .containsExactly(millicores, bytes, gpus);
  }

  /** Each digit stands for a request of that many cores. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          containers: [{1}, {2}, {name: none}]                                  | 3000
          containers: [{1}], initContainers: [{4}, {2}]                         | 4000
          containers: [{3}], initContainers: [{2, restartPolicy: Always}, {1}]  | 5000
          containers: [{1}], initContainers: [{2, restartPolicy: Always}, {4}]  | 6000
          containers: [{1}], overhead: {cpu: 250m}, 2                           | 2250
          """)
  void aPodHoldsWhatTheSchedulerCounts(String spec, long millicores) {
    var yaml =
        "spec: {%s}".formatted(spec.replaceAll("\\b\\d\\b", "resources: {requests: {cpu: '$0'}}"));

    assertThat(Resources.requestedBy(YAML.unmarshal(yaml, Pod.class).getSpec()))
        .isEqualTo(new Resources(millicores, 0, 0, 1));
  }
}
