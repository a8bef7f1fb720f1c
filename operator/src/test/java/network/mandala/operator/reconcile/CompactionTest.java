package network.mandala.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

class CompactionTest {
  private final Compaction compaction = new Compaction();

  private static Deployment deployment() {
    return Serialization.unmarshal(
        """
        metadata: {name: a, labels: {b: c, a: d}}
        spec:
          unknown: {list: [1, null, {}], none: null}
          template:
            spec:
              containers: [{name: a, resources: {limits: {memory: 1Gi}}, livenessProbe: {tcpSocket: {port: http}}}]
              volumes: [{name: tmp, emptyDir: {}}]
        """,
        Deployment.class);
  }

  private Deployment compacted() {
    var deployment = deployment();
    compaction.compact(deployment);
    return deployment;
  }

  @Test
  void anObjectStaysWhatItWas() {
    assertThat(compacted()).isEqualTo(deployment());
    assertThat(Serialization.asJson(compacted())).isEqualTo(Serialization.asJson(deployment()));
  }

  @Test
  void objectsShareOnlyWhatCannotChange() {
    var one = compacted().getMetadata();
    var other = compacted().getMetadata();

    assertThat(one).isNotSameAs(other);
    assertThat(one.getLabels()).isSameAs(other.getLabels());
    assertThatThrownBy(() -> one.getLabels().put("a", "b"))
        .isInstanceOf(UnsupportedOperationException.class);
  }
}
