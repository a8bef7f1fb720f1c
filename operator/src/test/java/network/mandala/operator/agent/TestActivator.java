package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import network.mandala.operator.agent.observe.ActivatorAddress;

/** Builds the activator's Service, which the chart would install. */
final class TestActivator {
  private TestActivator() {}

  static Service service() {
    return new ServiceBuilder()
        .withNewMetadata()
        .withName(ActivatorAddress.SERVICE)
        .withNamespace("mandala-system")
        .endMetadata()
        .withNewSpec()
        .addNewPort()
        .withPort(80)
        .endPort()
        .endSpec()
        .build();
  }
}
