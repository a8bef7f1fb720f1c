package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.Kubectl;
import network.mandala.crds.testing.Programs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The script that measures local volumes, on real folders and a real API server. */
class MeasureVolumesIT {
  @RegisterExtension static final ApiServer api = ApiServer.alone();

  private static final String OBJECTS =
      """
      {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-%1$s}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /volume}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: %1$s, namespace: default, labels: {mandala.network/agent: shop, %2$s}}
      spec: {accessModes: [ReadWriteOnce], volumeName: pv-%1$s, resources: {requests: {storage: 2Gi}}}
      """;

  @TempDir private Path folder;

  @Test
  void notesWhatAFolderHoldsAndCompletesItsGrowth() throws Exception {
    bind("shop-data", "", Map.of("files", 5));

    measure();

    assertThat(usedMib("shop-data")).isIn("5", "6");
    assertThat(claim("shop-data").getStatus().getCapacity().get("storage")).hasToString("2Gi");
  }

  /** A server that is stopped for an overfull volume would never delete the old copy. */
  @Test
  void onlyTheLargerCopyCountsWhileMongoDbIsRestored() throws Exception {
    var mongo = "mandala.network/database: mongo, mandala.network/component: database";
    bind("loading", mongo, Map.of("mongodb", 5, "mongodb.unpacked", 3));
    bind("loaded", mongo, Map.of("mongodb", 3, "mongodb.restore-0a", 5));
    bind("backups", mongo + "-job", Map.of("mongodb", 3, "mongodb.restore-0a", 5));

    measure();

    assertThat(usedMib("loading")).isIn("5", "6");
    assertThat(usedMib("loaded")).isIn("5", "6");
    assertThat(usedMib("backups")).isIn("8", "9");
  }

  private void bind(String claim, String labels, Map<String, Integer> mebibytesByFolder)
      throws Exception {
    var kubectl = new Kubectl(api.kubeconfig());
    var objects =
        Files.writeString(folder.resolve("objects.yaml"), OBJECTS.formatted(claim, labels));
    kubectl.run("apply", "-f", objects.toString());
    kubectl.run(
        "-n",
        "default",
        "patch",
        "pvc",
        claim,
        "--subresource=status",
        "--type=merge",
        "-p",
        "{\"status\":{\"phase\":\"Bound\",\"capacity\":{\"storage\":\"1Gi\"}}}");
    var volume = folder.resolve("pv-" + claim + "_default_" + claim);
    for (var entry : mebibytesByFolder.entrySet()) {
      var content = new byte[entry.getValue() << 20];
      new Random(1).nextBytes(content);
      Files.write(Files.createDirectories(volume.resolve(entry.getKey())).resolve("file"), content);
    }
  }

  private void measure() throws Exception {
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
  }

  private static String usedMib(String claim) {
    return claim(claim).getMetadata().getAnnotations().get(ObjectAnnotations.USED_MIB);
  }

  private static PersistentVolumeClaim claim(String name) {
    return api.client().persistentVolumeClaims().inNamespace("default").withName(name).get();
  }
}
