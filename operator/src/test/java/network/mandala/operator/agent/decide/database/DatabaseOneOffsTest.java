package network.mandala.operator.agent.decide.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.Optional;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.AnAgent;
import org.junit.jupiter.api.Test;

class DatabaseOneOffsTest {

  @Test
  void anImportMayExceedTheVolumeForAWhile() {
    assertThat(pod(withBackupsOfMib(3000)).orElseThrow().getVolumes())
        .extracting(Volume::getName)
        .contains("backups");
  }

  @Test
  void aboveTheQuotaAPodEndsAndComesBackWithoutTheVolume() {
    var running =
        new JobBuilder()
            .withNewMetadata()
            .withName("tools")
            .endMetadata()
            .withNewSpec()
            .withNewTemplate()
            .withSpec(pod(withBackupsOfMib(1)).orElseThrow())
            .endTemplate()
            .endSpec()
            .build();

    assertThat(pod(withBackupsOfMib(30_000).with(running))).isEmpty();
    assertThat(pod(withBackupsOfMib(30_000)).orElseThrow().getVolumes())
        .extracting(Volume::getName)
        .doesNotContain("backups");
  }

  private static Optional<PodSpec> pod(AnAgent agent) {
    var observed = agent.observed();
    return DatabaseOneOffs.pod(
        observed.databases(),
        AgentDatabases.named(observed.databases(), false).getFirst(),
        "tools");
  }

  private static AnAgent withBackupsOfMib(int used) {
    return AnAgent.asking("{source: {image: a}, databases: {redis: {}}}")
        .with(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("hello-redis-backups")
                .addToLabels(LabelKeys.AGENT, "hello")
                .addToLabels(LabelKeys.DATABASE, "redis")
                .addToAnnotations(ObjectAnnotations.USED_MIB, String.valueOf(used))
                .endMetadata()
                .withNewSpec()
                .withNewResources()
                .addToRequests("storage", Quantity.parse("1Gi"))
                .endResources()
                .endSpec()
                .build());
  }
}
