package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.Kubectl;
import network.mandala.crds.testing.Programs;
import network.mandala.kubernetes.agent.AgentClaim;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The script that measures local volumes, on real folders and a real API server. */
class MeasureVolumesIT {
  @RegisterExtension static final ApiServer api = ApiServer.alone();

  private static final String OBJECTS =
      """
      {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-1}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /volume}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: shop-data, namespace: default, labels: {mandala.network/agent: shop}}
      spec: {accessModes: [ReadWriteOnce], volumeName: pv-1, resources: {requests: {storage: 2Gi}}}
      """;

  @Test
  void notesWhatAFolderHoldsAndCompletesItsGrowth(@TempDir Path folder) throws Exception {
    var kubectl = new Kubectl(api.kubeconfig());
    kubectl.run(
        "apply", "-f", Files.writeString(folder.resolve("objects.yaml"), OBJECTS).toString());
    kubectl.run(
        "-n",
        "default",
        "patch",
        "pvc",
        "shop-data",
        "--subresource=status",
        "--type=merge",
        "-p",
        "{\"status\":{\"phase\":\"Bound\",\"capacity\":{\"storage\":\"1Gi\"}}}");
    var content = new byte[5 << 20];
    new Random(1).nextBytes(content);
    Files.write(
        Files.createDirectory(folder.resolve("pv-1_default_shop-data")).resolve("file"), content);
    var script =
        new ProcessBuilder("../cluster/measure-volumes.sh", folder.toString())
            .redirectErrorStream(true);
    script.environment().put("KUBECONFIG", api.kubeconfig().toString());
    script
        .environment()
        .put(
            "PATH",
            Programs.findOptional("kubectl").orElseThrow().getParent()
                + ":"
                + System.getenv("PATH"));

    var process = script.start();

    assertThat(process.getInputStream()).isEmpty();
    assertThat(process.waitFor()).isZero();
    var claim =
        api.client().persistentVolumeClaims().inNamespace("default").withName("shop-data").get();
    assertThat(claim.getMetadata().getAnnotations().get(AgentClaim.USED_MIB)).isIn("5", "6");
    assertThat(claim.getStatus().getCapacity().get("storage")).hasToString("2Gi");
  }
}
