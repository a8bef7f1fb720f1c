package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.spore.Colour;
import network.mandala.operator.reconcile.Labels;

/** A spore's Service, which routes port 80 to the serving set. */
final class SporeService {

  static final int PORT = 80;

  private SporeService() {}

  /**
   * @param switchedAt empty if it has never changed color
   */
  static Service desired(
      ObjectMeta metadata, Map<String, String> selector, int port, String switchedAt) {

    if (!switchedAt.isEmpty()) {
      metadata.setAnnotations(new TreeMap<>(Map.of(ObjectAnnotations.SWITCHED_AT, switchedAt)));
    }
    return new ServiceBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withType("ClusterIP")
        .withSelector(selector)
        .addNewPort()
        .withName("http")
        .withProtocol("TCP")
        .withPort(PORT)
        .withNewTargetPort(port)
        .endPort()
        .endSpec()
        .build();
  }

  /** The color that the Service selects. */
  static Optional<Colour> colorOf(Service service) {
    if (service == null || service.getSpec().getSelector() == null) {
      return Optional.empty();
    }
    var word = service.getSpec().getSelector().get(LabelKeys.COLOUR);
    return Arrays.stream(Colour.values()).filter(c -> ColorSet.word(c).equals(word)).findFirst();
  }

  /** Empty if there is no Service, or it has never changed color. */
  static String switchedAt(Service service) {
    return service == null ? "" : Labels.annotation(service, ObjectAnnotations.SWITCHED_AT);
  }
}
