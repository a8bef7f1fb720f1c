package network.mandala.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import network.mandala.crds.project.Project;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodePlacementTest {
  private static final String POD = "{template: {spec: {nodeSelector: {pool: any, disk: ssd}}}}";

  @ParameterizedTest
  @CsvSource({
    "apps/v1, Deployment, mandala-project-shop",
    "apps/v1, StatefulSet, mandala-project-shop",
    "batch/v1, CronJob, mandala-project-shop",
    "batch/v1, Job, mandala-project-shop",
    "batch/v1, Job, mandala-build-shop"
  })
  void confinesEveryKindOfWorkload(String version, String kind, String namespace) {
    assertThat(confined(version, kind, namespace))
        .contains("{\"disk\":\"ssd\",\"pool\":\"tenants\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mandala-project-other", "mandala-system"})
  void leavesOtherNamespacesAlone(String namespace) {
    assertThat(confined("apps/v1", "Deployment", namespace)).doesNotContain("tenants");
  }

  private static String confined(String version, String kind, String namespace) {
    var spec = kind.equals("CronJob") ? "{jobTemplate: {spec: " + POD + "}}" : POD;
    HasMetadata workload =
        new KubernetesSerialization()
            .unmarshal(
                "apiVersion: %s\nkind: %s\nmetadata: {namespace: %s}\nspec: %s"
                    .formatted(version, kind, namespace, spec));
    var shop =
        Serialization.unmarshal(
            "spec: {isolation: {nodeSelector: {pool: tenants}}}", Project.class);

    NodePlacement.confine(workload, name -> Optional.of(shop).filter(_ -> name.equals("shop")));

    return Serialization.asJson(workload);
  }
}
