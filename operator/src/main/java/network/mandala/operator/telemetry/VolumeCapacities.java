package network.mandala.operator.telemetry;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports the capacity of the installation's own volumes. A kubelet reports on the file system that
 * holds a volume, so its figures describe the volume only if that file system is no larger.
 */
public final class VolumeCapacities implements Runnable {
  private static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";

  private static final Logger log = LoggerFactory.getLogger(VolumeCapacities.class);

  private final KubernetesClient client;
  private final String namespace;
  private final MultiGauge capacities;

  public VolumeCapacities(KubernetesClient client, String namespace, MeterRegistry metrics) {
    this.client = client;
    this.namespace = namespace;
    capacities =
        MultiGauge.builder("mandala.installation.volume.capacity.bytes")
            .description("Provisioned size of one of the installation's volumes")
            .register(metrics);
  }

  /**
   * The provisioned size, which may exceed the request. A local-path volume has none, because it is
   * a folder that can claim more than its whole disk.
   */
  public static Optional<BigDecimal> findBytes(PersistentVolumeClaim claim) {
    var provisioner = claim.getMetadata().getAnnotations().getOrDefault(PROVISIONER, "");
    return Optional.ofNullable(claim.getStatus())
        .filter(_ -> !provisioner.contains("local-path"))
        .map(status -> status.getCapacity().get("storage"))
        .map(size -> size.getNumericalAmount());
  }

  @Override
  public void run() {
    try {
      var rows = new ArrayList<MultiGauge.Row<?>>();
      for (var claim : client.persistentVolumeClaims().inNamespace(namespace).list().getItems()) {
        var tags = Tags.of("persistentvolumeclaim", claim.getMetadata().getName());
        findBytes(claim).ifPresent(bytes -> rows.add(MultiGauge.Row.of(tags, bytes)));
      }
      capacities.register(rows, true);
    } catch (KubernetesClientException e) {
      log.debug("The capacities of the installation's volumes keep their values", e);
    }
  }
}
