package network.mandala.admin.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesSupportTest {
  @ParameterizedTest
  @CsvSource({
    "BUILT_IN, v1.34.3, 2026-10-27, supported until 2026-10-27,",
    "BUILT_IN, v1.34.3, 2026-10-28, no security fixes since 2026-10-27, move to K3s",
    "K3S, v1.33.5+k3s1, 2026-12-29, no security fixes since 2026-06-28, upgrade K3s",
    "K3S, v1.35.9+k3s1, 2026-12-29, supported until 2027-02-28,",
    "K3S, v1.36.1+k3s1, 2027-06-29, no security fixes since 2027-06-28, upgrade K3s",
    "K3S, v1.37.4+k3s1, 2026-12-29, supported until 2027-10-28,",
    "K3S, v1.38.0+k3s1, 2026-12-29, supported until about 2028-02-28,"
  })
  void aVersionPastItsEndOfLifeIsNamedWithItsRemedyAndStaysHealthy(
      Distribution distribution, String version, LocalDate today, String state, String advice) {
    var support = KubernetesSupport.of(distribution, version, today).orElseThrow();

    assertThat(support.state()).startsWith(version).endsWith(state);
    assertThat(support.supported()).isEqualTo(advice == null);
    assertThat(String.valueOf(support.advice())).startsWith(String.valueOf(advice));
    assertThat(support.healthy()).isTrue();
  }

  @Test
  void nothingIsClaimedOfAnUnknownKindOfVersion() {
    assertThat(KubernetesSupport.of(Distribution.K3S, "v2.0.0", LocalDate.EPOCH)).isEmpty();
  }
}
