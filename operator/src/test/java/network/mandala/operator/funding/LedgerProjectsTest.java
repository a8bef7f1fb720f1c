package network.mandala.operator.funding;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.project.Funding;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import org.junit.jupiter.api.Test;

class LedgerProjectsTest {
  private static final List<Long> STANDARD = Funding.standard().alertsAtSatoshis();

  @Test
  void theDefaultThresholdsWarnASmallBalanceBeforeSuspension() {
    assertThat(thresholds("alertsAtSatoshis: " + STANDARD))
        .containsAll(STANDARD)
        .contains(3_000_000L, 300_000L, 30_000L, 3_000L);
    assertThat(thresholds("suspendBelowSatoshis: 500000")).contains(800_000L, 503_000L);
    assertThat(thresholds("suspendBelowSatoshis: 2100000000000000")).containsAll(STANDARD);
  }

  @Test
  void aProvidersOwnThresholdsGetNoAdditions() {
    assertThat(thresholds("alertsAtSatoshis: [10000000, 0]")).containsExactly(10_000_000L, 0L);
    assertThat(thresholds("alertsAtSatoshis: []")).isEmpty();
  }

  private static List<Long> thresholds(String funding) {
    var project = new Project();
    project.getMetadata().setName("shop");
    project.setSpec(
        new KubernetesSerialization().unmarshal("funding: {" + funding + "}", ProjectSpec.class));
    return LedgerProjects.of(project, "0".repeat(32), "shop").alertsAt().stream()
        .map(Satoshis::value)
        .toList();
  }
}
