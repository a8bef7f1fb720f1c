package network.mandala.pricing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import network.mandala.accounting.money.Network;
import org.junit.jupiter.api.Test;

/** The operator and the bridge convert a Project's network by its name. */
class NetworkNamesTest {
  @Test
  void projectsAndAccountsHaveTheSameNetworks() {
    var ofProjects = Stream.of(network.mandala.crds.project.Network.values()).map(Enum::name);

    assertThat(ofProjects.map(Network::valueOf)).containsExactlyInAnyOrder(Network.values());
  }
}
